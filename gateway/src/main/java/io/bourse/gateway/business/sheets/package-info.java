/**
 * Reads CSV files as people save them, for bank statements and imports.
 * Begin with {@link io.bourse.gateway.business.sheets.Sheet}.
 */
package io.bourse.gateway.business.sheets;
