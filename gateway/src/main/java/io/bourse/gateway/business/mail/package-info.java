/** Sends the email notices that the replicated log has queued. Begin with {@link io.bourse.gateway.business.mail.MailAgent}. */
package io.bourse.gateway.business.mail;
