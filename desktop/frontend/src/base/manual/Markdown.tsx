// Draws Markdown as elements, never as HTML. Its headings stand one level below the title of the page or dialog.
// Pictures and comments are left out. Reach it through pages.ts, so that the library loads only on request.
import { compiler, parser, RuleType, type MarkdownToJSX } from 'markdown-to-jsx/react'
import { createElement, Fragment, type ReactNode } from 'react'

type DrawLink = (target: string, text: ReactNode) => ReactNode

const onlyText: DrawLink = (_, text) => text

const syntax = {
  disableAutoLink: true,
  disableParsingRawHTML: true,
  forceBlock: true,
  // The anchor is the one that GitHub gives a heading. The library's own would drop Vietnamese letters.
  slugify: (heading: string) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{M}\p{N}_ -]/gu, '')
      .replaceAll(' ', '-'),
}

/** The anchors of a text's headings, in order. */
export const anchorsIn = (text: string) =>
  parser(text, syntax).flatMap((node) => (node.type === RuleType.heading ? [node.id] : []))

export function Markdown({ text, link = onlyText }: { text: string; link?: DrawLink }) {
  const renderRule: MarkdownToJSX.Options['renderRule'] = (next, node, draw, state) => {
    const { key } = state
    if (isLeftOut(node)) return null
    if (node.type === RuleType.heading) {
      const props = { key, 'data-anchor': node.id, tabIndex: -1 }
      return createElement(`h${Math.min(node.level + 1, 6)}`, props, draw(node.children, state))
    }
    if (node.type === RuleType.link) {
      return <Fragment key={key}>{link(node.target ?? '', draw(node.children, state))}</Fragment>
    }
    // The library would turn the words after a fence's language into attributes, such as a style.
    if (node.type === RuleType.codeBlock) return createElement('pre', { key }, <code>{node.text}</code>)
    return next()
  }
  return compiler(text, { ...syntax, renderRule, wrapper: Fragment })
}

/** Reports whether a node is a picture, or a paragraph that is only pictures or a comment. */
function isLeftOut(node: MarkdownToJSX.ASTNode): boolean {
  if (node.type !== RuleType.paragraph) return node.type === RuleType.image
  // Since HTML isn't parsed, a comment arrives as text.
  const text = node.children.map((child) => (child.type === RuleType.text ? child.text : ' ')).join('')
  return node.children.every(isLeftOut) || /^<!--(?:(?!-->).)*-->\s*$/s.test(text)
}
