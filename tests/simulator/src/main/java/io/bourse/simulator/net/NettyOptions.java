package io.bourse.simulator.net;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.DefaultChannelConfig;

/** The options of a simulated channel. Those of TCP mean nothing here, and Netty would warn of each if it were unknown. */
final class NettyOptions extends DefaultChannelConfig {
    /** Heap buffers need no release, which a killed process would leave out. */
    private static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

    NettyOptions(final Channel channel) {
        super(channel);
        setAllocator(HEAP);
    }

    @Override
    public <T> boolean setOption(final ChannelOption<T> option, final T value) {
        super.setOption(option, value);
        return true;
    }
}
