/**
 * The binary protocol of market makers, docs/clients/binary-protocol.md. {@code BinaryServer} listens, {@code BinarySession} is
 * one connection. Requests go through {@code FrameDecoder} and {@code RequestAdapter} into the cluster. Reports and market data
 * come from the package {@code trading}.
 */
package io.bourse.gateway.api.binary;
