// Parts of the page that are loaded when they are first needed. Every `import()` goes through one of these two.
export { lazyComponent } from './lazyComponent'
export { load } from './load'
