/** What {@code ./bourse package} adds to the programs: {@link io.bourse.deploy.release.Notices}. */
package io.bourse.deploy.release;
