/**
 * The rules of identity and custody. They run in the members beside the engine and are deterministic like it. Begin with
 * {@link io.bourse.accounts.Accounts}; docs/operate/users.md and docs/operate/custody.md have the rules.
 */
package io.bourse.accounts;
