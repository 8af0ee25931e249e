// ESLint's recommended rules, for code that runs in a browser or in Node.js.
import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  { languageOptions: { globals: { ...globals.browser, ...globals.node } } },
  {
    // The web app's files are concatenated into one classic script, so their top-level names are used by other files.
    files: ["gui/browser/**/*.js"],
    languageOptions: { sourceType: "script" },
    rules: { "no-unused-vars": ["error", { vars: "local" }] },
  },
];
