// Finds the sentences that may set a deadline. Many such dates are about something else, so none is ever filled in.

const phrase = /(trước|chậm nhất|hạn cuối|hạn chót)( là| vào| đến)?( \d\S*( giờ| phút| \d+)*,?)? ngày \d/i

export function deadlinesIn(text: string): string[] {
  const sentences = text.replaceAll('\n', ' ').split(/(?<=[.;]) (?=[\p{Lu}+-]|\S{1,3}[.)] )/u)
  return sentences
    .flatMap((sentence) => {
      const at = sentence.search(phrase)
      if (at < 0) return []
      const [from, to] = [sentence.lastIndexOf(' ', at - 200) + 1, `${sentence} `.lastIndexOf(' ', at + 120)]
      return `${from > 0 ? '…' : ''}${sentence.slice(from, to)}${to < sentence.length ? '…' : ''}`
    })
    .slice(0, 3)
}
