// The rules for scripts/lint.sh, which chooses the files. Patterns are relative to the root of the source tree.
import js from '@eslint/js';
import globals from 'globals';

const PAGES = '**/src/main/resources/web/**';

export default [
  // A function also matches scripts that have a shebang and no extension; a pattern for all files would not.
  { ...js.configs.recommended, files: [() => true] },
  { files: [PAGES], languageOptions: { globals: globals.browser } },
  { ignores: [PAGES], languageOptions: { globals: globals.nodeBuiltin } },
  { files: ['**/*.cjs'], languageOptions: { globals: globals.node } },
];
