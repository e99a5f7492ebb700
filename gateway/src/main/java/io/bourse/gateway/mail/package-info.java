/** Sends the notices of the log by SMTP. */
package io.bourse.gateway.mail;
