/** Sends the email notices that the replicated log has queued. Begin with {@link io.bourse.gateway.mail.MailAgent}. */
package io.bourse.gateway.mail;
