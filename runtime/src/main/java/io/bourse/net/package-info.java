/** Trust and deadlines of calls to outside services. */
package io.bourse.net;

