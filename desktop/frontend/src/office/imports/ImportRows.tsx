// The rows of an import's tabs: whom or what each is about, one sentence, and its answers.
import { Button, Menu } from '@mantine/core'
import type { ReactNode } from 'react'
import { capital } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { Table, type Column } from '../../base/ui/Table'
import type { Layout } from './calls'
import css from './page.module.css'
import { importsTexts } from './texts'
import type { Acceptance } from './useAcceptance'

export type Answer = { label: string; run: () => void }

export type ImportRow = {
  key: string
  who: string
  says: ReactNode
  hint?: ReactNode
  /** Each is a button. */
  answers?: (Answer | false | undefined)[]
  /** Further answers, in a menu. */
  others?: Answer[]
}

type Props = { label: string; rows: ImportRow[]; empty?: string; total?: number; disabled?: boolean }

/** `total` counts the rows that aren't listed too. */
export function ImportRows({ label, rows, empty, total = rows.length, disabled = false }: Props) {
  const { t } = useWords(importsTexts)
  // The next row may move under the pointer, so the second half of a double click answers nothing.
  const buttons = ({ answers = [], others }: ImportRow) => (
    <>
      {answers.map(
        (answer) =>
          answer && (
            <Button
              key={answer.label}
              variant="default"
              disabled={disabled}
              onClick={({ detail }) => detail < 2 && answer.run()}
            >
              {answer.label}
            </Button>
          ),
      )}
      {others && (
        <Menu position="bottom-end" classNames={{ dropdown: css.menu }}>
          <Menu.Target>
            <Button variant="default" disabled={disabled}>
              {t('importing.choose')}
            </Button>
          </Menu.Target>
          <Menu.Dropdown>
            {others.map((answer, i) => (
              <Menu.Item key={i} onClick={answer.run}>
                {answer.label}
              </Menu.Item>
            ))}
          </Menu.Dropdown>
        </Menu>
      )}
    </>
  )
  const columns: Column<ImportRow>[] = [
    { id: 'who', header: t('importing.who'), width: '22%', cell: ({ who }) => <b className={css.who}>{who}</b> },
    {
      id: 'says',
      header: label,
      cell: ({ says, hint }) => (
        <>
          {says} <span className={css.quiet}>{hint}</span>
        </>
      ),
    },
    { id: 'answers', header: t('importing.answer'), kind: 'actions', cell: buttons },
  ]
  return (
    <Table
      label={label}
      hideHeader
      columns={columns}
      rows={rows}
      rowKey={({ key }) => key}
      empty={empty ?? t('importing.noRows')}
      footer={total > rows.length && t('importing.first', { n: rows.length })}
    />
  )
}

/** Returns the question about a file's totals and doubtful rows, until she has accepted them. */
export function useLayoutQuestions(layout: Layout | undefined, acceptance: Acceptance): ImportRow[] {
  const { t, label } = useWords(importsTexts)
  const says = layout?.questions.map((doubt) => `${capital(label(doubt))}.`).join(' ')
  const answers = [{ label: t('sheets.accept'), run: acceptance.toggle }]
  return acceptance.waits ? [{ key: 'doubts', who: t('sheets.wholeFile'), says, answers }] : []
}
