// What a page has put into the browser's storage.

// An expression for the page: the versions of one kind, without deletions.
export const storedOf = (kind) => `Object.keys(localStorage).filter((key) => key.startsWith('orrery-work '))
  .map((key) => JSON.parse(localStorage[key])).filter((one) => one.kind === '${kind}' && one.value !== null)`;
