// Arguments: port, API key, secret, folder of the message store, and D to enter the order "first" or F to cancel it.
// Prints ClOrdID and ExecType of every report, until it is killed.
import 'reflect-metadata';
import { AsciiSession, EmptyLogFactory, SessionLauncher } from 'jspurefix';

const [port, key, secret, directory, type] = process.argv.slice(2);
const ORDER = { Instrument: { Symbol: 'SOL_USDC' }, Side: '1', TransactTime: new Date(), OrderQtyData: { OrderQty: 2 } };

class Session extends AsciiSession {
  onReady() {
    this.send(type, type === 'D' ?
      { ...ORDER, ClOrdID: 'first', OrdType: '2', Price: 150 } : { ...ORDER, ClOrdID: 'cancel', OrigClOrdID: 'first' });
  }

  onApplicationMsg(messageType, view) {
    console.log(`report ${view.getString('ClOrdID')} ${view.getString('ExecType')}`);
  }

  onDecoded(messageType, text) {
    console.log('in', text);
  }

  onEncoded(messageType, text) {
    console.log('out', text);
  }

  onLogon() {
    return true;
  }

  onStopped(error) {
    console.log('stopped', error);
  }
}

class Launcher extends SessionLauncher {
  makeFactory() {
    return { makeSession: (config) => new Session(config) };
  }
}

await new Launcher({
  application: {
    type: 'initiator', name: 'desk', protocol: 'ascii', dictionary: 'qf44', tcp: { host: '127.0.0.1', port: Number(port) },
  },
  store: { type: 'file', directory },
  BeginString: 'FIX.4.4', SenderCompId: 'DESK', TargetCompID: 'BOURSE', Username: key, Password: secret,
  EncryptMethod: 0, HeartBtInt: 30, ResetSeqNumFlag: false,
}, null, new EmptyLogFactory()).run();
