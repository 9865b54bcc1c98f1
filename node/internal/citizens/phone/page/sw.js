// The server replaces this text by a hash of the page's files.
const version = '__VERSION__'
