// One WebSocket carries all streams. It reconnects automatically. Heartbeats detect half-open connections.

const BEAT_MS = 1000;
const SILENT_MS = 2500;
const GIVE_UP_MS = 12_000;
const RETRY_MS_MAX = 5000;

export class Stream {
  /** `onState` is called with 'connecting', 'live' or 'silent' on each state change. */
  constructor(onState) {
    this.onState = onState;
    this.state = 'connecting';
    this.streams = new Map();
    this.replies = new Map();
    this.nextId = 1;
    this.retryMs = 250;
    this.auth = null;
    setInterval(() => this.beat(), BEAT_MS);
    window.addEventListener('online', () => this.connect());
    this.connect();
  }

  /** `onData` receives each update. `onJoin` is called on each (re)subscription. A snapshot loaded after it leaves no gap. */
  subscribe(name, onData, onJoin = () => {}) {
    this.streams.set(name, { onData, onJoin });
    this.join([name]);
  }

  unsubscribe(name) {
    if (this.streams.delete(name) && this.isOpen()) {
      this.send('UNSUBSCRIBE', [name]);
    }
  }

  /** Sets or clears the identity for the private stream. Reconnects, because a connection cannot change its identity. */
  authenticate(params, onData, onJoin, onRefused) {
    this.auth = params && { params, onData, onJoin, onRefused };
    if (this.socket?.readyState !== WebSocket.CONNECTING) {
      this.connect();
    }
  }

  isOpen() {
    return this.socket?.readyState === WebSocket.OPEN;
  }

  connect() {
    clearTimeout(this.timer);
    this.drop();
    const socket = new WebSocket(`${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}/ws`);
    this.socket = socket;
    this.startedMs = Date.now();
    this.askedMs = null;
    socket.onopen = () => this.onOpen();
    socket.onmessage = ({ data }) => this.onMessage(JSON.parse(data));
    socket.onclose = () => this.retry();
  }

  drop() {
    if (this.socket) {
      this.socket.onopen = this.socket.onmessage = this.socket.onclose = null;
      this.socket.close();
    }
    this.replies.clear();
  }

  retry() {
    this.become('connecting');
    this.drop();
    this.socket = null;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.connect(), this.retryMs);
    this.retryMs = Math.min(2 * this.retryMs, RETRY_MS_MAX);
  }

  onOpen() {
    this.join([...this.streams.keys()]);
    const auth = this.auth;
    if (auth) {
      this.send('AUTH', auth.params, (error) => {
        if (error) {
          auth.onRefused(error);
        } else {
          this.send('SUBSCRIBE', ['user'], () => auth.onJoin());
        }
      });
    }
    this.ask();
  }

  onMessage(message) {
    this.retryMs = 250;
    if (message.stream === 'user') {
      this.auth?.onData(message.data);
    } else if (message.stream) {
      this.streams.get(message.stream)?.onData(message.data);
    } else {
      const onReply = this.replies.get(message.id);
      this.replies.delete(message.id);
      onReply?.(message.error);
    }
  }

  join(names) {
    if (this.isOpen() && names.length) {
      this.send('SUBSCRIBE', names, (error) => {
        if (error) {
          this.retry();
        } else {
          names.forEach((name) => this.streams.get(name)?.onJoin());
        }
      });
    }
  }

  send(method, params, onReply = () => {}) {
    const id = this.nextId++;
    this.replies.set(id, onReply);
    this.socket.send(JSON.stringify({ method, params, id }));
  }

  ask() {
    this.askedMs = Date.now();
    this.send('LIST', [], () => {
      this.askedMs = null;
      this.become('live');
    });
  }

  beat() {
    const silentMs = this.askedMs === null ? 0 : Date.now() - this.askedMs;
    if (!this.socket) {
      return;
    }
    if (!this.isOpen()) {
      const waitedMs = Date.now() - this.startedMs;
      if (waitedMs > GIVE_UP_MS) {
        this.retry();
      } else if (waitedMs > SILENT_MS) {
        this.become('connecting');
      }
    } else if (silentMs > GIVE_UP_MS) {
      this.retry();
    } else if (silentMs > SILENT_MS) {
      this.become('silent');
    } else if (this.askedMs === null) {
      this.ask();
    }
  }

  become(state) {
    if (state !== this.state) {
      this.state = state;
      this.onState(state);
    }
  }
}
