// Asks what the portal's names for procedures mean, where the catalogue words them otherwise.
import { NativeSelect } from '@mantine/core'
import { useState } from 'react'
import { useWords } from '../../base/i18n'
import { procedureText } from '../../base/i18n/procedures'
import { importsTexts } from '../imports/texts'
import { ProcedureFinder } from '../reception/ProcedureFinder'
import type { PortalImport } from './calls'
import { portalTexts } from './texts'

type Name = PortalImport['names'][number]

/** Codes by written name. An empty one says that the catalogue has no such procedure. */
export type Meanings = Record<string, string>

type Props = { meanings: Meanings; mean: (meanings: Meanings) => void; disabled: boolean }

const fewNames = 10
const unanswered = '?'
const searching = '…'

export function WrittenNames({ names, ...props }: Props & { names: Name[] }) {
  const { t } = useWords(portalTexts)
  if (names.length === 0) return null
  const open = names.filter(({ code }) => code === undefined).length
  return (
    <details open={open > 0 && open <= fewNames}>
      <summary>{open > 0 ? t('portal.unknownNames', { count: open }) : t('portal.names')}</summary>
      {names.map((name) => (
        <Meaning key={name.text} name={name} {...props} />
      ))}
    </details>
  )
}

function Meaning({ name, meanings, mean, disabled }: Props & { name: Name }) {
  const { t } = useWords(portalTexts, importsTexts)
  const [search, setSearch] = useState<string>()
  const [found, setFound] = useState<Name['proposals']>([])
  const offered = new Map([...name.proposals, ...found].map((one) => [one.code, procedureText(one.name)]))
  const code = meanings[name.text] ?? name.code
  const choose = (next: string) => {
    const { [name.text]: _former, ...others } = meanings
    setSearch(next === searching ? '' : undefined)
    mean(next === unanswered || next === searching ? others : { ...others, [name.text]: next })
  }
  return (
    <>
      <NativeSelect
        mt={8}
        label={t('sheets.means', { word: name.text })}
        description={t('portal.named', { count: name.new + name.stored })}
        data={[
          ...(name.code === undefined ? [{ value: unanswered, label: unanswered }] : []),
          ...(code && !offered.has(code) ? [{ value: code, label: code }] : []),
          ...[...offered].map(([value, label]) => ({ value, label: `${value} · ${label}` })),
          { value: searching, label: t('portal.searchName') },
          { value: '', label: t('portal.keepName') },
        ]}
        value={search === undefined ? (code ?? unanswered) : searching}
        onChange={(event) => choose(event.currentTarget.value)}
        disabled={disabled}
      />
      {search !== undefined && (
        <ProcedureFinder
          label={t('portal.procedure')}
          text={search}
          onText={setSearch}
          onPick={(choice) => {
            if (choice.code !== '') setFound([choice])
            choose(choice.code)
          }}
        />
      )}
    </>
  )
}

/** Counts the stored dossiers to which the answers give another code. */
export const recoded = (names: Name[], meanings: Meanings) =>
  names.reduce((n, { text, code = '', stored }) => n + ((meanings[text] ?? code) === code ? 0 : stored), 0)
