// Tells a browser that is too old for the page so. This file isn't compiled, and must stay in the syntax of ES5.
// The two features stand for the versions in vite.config.ts.
if (!Array.prototype.toSorted || !CSS.supports('color', 'color-mix(in srgb, red, blue)')) {
  document.body.innerHTML =
    '<main role="alert" style="max-width: 36em; margin: 4em auto; padding: 1em; font: 18px/1.5 sans-serif">' +
    '<p>Trình duyệt này quá cũ. Hãy mở Vùng Xa bằng Chrome hoặc Edge từ bản 111, hay Firefox từ bản 115.</p>' +
    '<p lang="en">This browser is too old. Open Vùng Xa in Chrome or Edge 111, Firefox 115, or a later one.</p>' +
    '</main>'
}
