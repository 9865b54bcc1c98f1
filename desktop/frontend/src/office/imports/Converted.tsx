/** A value; one that was converted is shown before and after. */
export function Converted({ text, became }: { text: string; became: string }) {
  if (became === '') return text
  return (
    <>
      <small>{text} →</small> {became}
    </>
  )
}
