// The regions, feeders and lines of all offices, from a table.
import { Button, FileButton } from '@mantine/core'
import { useRef } from 'react'
import { useApi } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { Part } from '../../base/ui/Part'
import { Note } from '../../base/ui/Note'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { saveFile } from '../../base/ui/saveFile'
import { Table, type Column } from '../../base/ui/Table'
import css from './offices.module.css'
import { useChange, useOffices } from './useOffices'
import { regionText } from './words'
import { watchCalls } from './calls'
import { watchTexts } from './texts'

/** Text that Excel would take for a formula begins with an apostrophe there. */
const cell = (text: string) => `"${text.replace(/^(?=[=+\-@\t\r])/, "'").replaceAll('"', '""')}"`

const csv = (rows: string[][]) => `\uFEFF${rows.map((row) => row.map(cell).join(',')).join('\r\n')}\r\n`

export function SitesPage() {
  const { t } = useWords(watchTexts)
  const take = useChange(useApi(watchCalls).importSites)
  const offices = useOffices().data?.offices ?? []
  const forget = useRef<() => void>(null)
  const head = [
    t('watch.code'),
    t('offices.column.name'),
    t('offices.column.region'),
    t('watch.feeder'),
    t('watch.line'),
  ]
  const rows = offices.map(({ code, name, site }) => [code, name, regionText(site.region), site.feeder, site.line])
  const columns = head.map((header, n): Column<string[]> => ({
    id: header,
    header,
    primary: n === 1,
    sortable: 'asc',
    // The code of a Party's or Front's office ends in its body, which only the file needs.
    value: (row) => (n === 0 ? row[0]?.split('/')[0] : row[n]),
  }))
  const chosen = (file: File | null) => {
    if (file !== null) take.mutate(file)
    forget.current?.() // so that the same file can be chosen again after a correction
  }
  return (
    <Part title={t('settings.sites')} hint={t('settings.sitesHint')}>
      <div className={css.left}>
        <p>{t('watch.tableHow')}</p>
        <div className={css.row}>
          <FileButton resetRef={forget} onChange={chosen} accept=".xlsx,.xls,.docx,.doc,.csv,.txt">
            {(props) => (
              <Button {...props} loading={take.isPending}>
                {t('watch.import')}
              </Button>
            )}
          </FileButton>
          <Button
            variant="default"
            onClick={() => saveFile(new Blob([csv([head, ...rows])], { type: 'text/csv' }), 'khu-vuc.csv')}
          >
            {t('watch.template')}
          </Button>
        </div>
        {take.isError && <ProblemNote error={take.error} />}
        {take.isSuccess && (
          <Note tone="plain" title={t('watch.imported', { n: take.data.taken })} alert>
            {take.data.elsewhere > 0 && t('watch.elsewhere', { n: take.data.elsewhere })}
          </Note>
        )}
        <Table label={t('settings.sites')} columns={columns} rows={rows} rowKey={(row) => row[0] ?? ''} />
      </div>
    </Part>
  )
}
