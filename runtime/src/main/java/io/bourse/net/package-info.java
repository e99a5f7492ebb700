/** Trusted certificates and deadlines for calls to outside services. */
package io.bourse.net;

