/** Account numbers, personal references and statements of banks. Begin with {@link io.bourse.gateway.bank.BankStatement}. */
package io.bourse.gateway.bank;
