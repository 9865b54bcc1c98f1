// The buttons by which a list goes out to Excel, and comes in from there.
import { Button, Menu, Modal } from '@mantine/core'
import { useApi, useReadOnly } from '../api/queries'
import type { Format, Made, Table, Watch, Written } from '../api/sheets'
import type { Collection, Search } from '../api/types'
import { useNotice } from '../app/notices'
import { navigate, paths } from '../app/router'
import { showCount } from '../format/number'
import { useWords } from '../i18n'
import { ProblemNote } from '../ui/ProblemNote'
import { saveFile } from '../ui/saveFile'
import { fileName } from './fileName'
import { Meter } from './Meter'
import css from './sheets.module.css'
import { useWork } from './useWork'

type ListProps = { collection: Collection; search: Search; printed: boolean }

/** For a register: all pages of what the search finds. */
export function ListFiles({ collection, search, printed }: ListProps) {
  const { t, label, language } = useWords()
  const api = useApi()
  const readOnly = useReadOnly(collection)
  const columns = printed
    ? (collection.printed?.columns.map(({ field }) => field) ?? collection.columns)
    : collection.columns
  const offer = (name: string, fields: string[]): Offer => ({
    name,
    make: (format, watch) =>
      api.exportList(collection.id, { search, columns: fields, format, english: language === 'en' }, watch),
  })
  return (
    <span className={`${css.buttons} ${css.atEnd}`}>
      {!readOnly && collection.single !== true && (
        <Button variant="default" onClick={() => navigate(paths.import(collection.id))}>
          {t('sheets.import')}
        </Button>
      )}
      <ExportMenu
        title={label(collection.label)}
        offers={[offer(t('sheets.shown'), columns), offer(t('sheets.all'), [])]}
      />
    </span>
  )
}

type Listed = Table & { cut?: boolean }

/** For any other list. The title goes into the log of administration, so it must not name a citizen. */
export function ExportTable({ title, table }: { title: string; table: () => Listed | Promise<Listed> }) {
  const { t } = useWords()
  const api = useApi()
  const make: Offer['make'] = async (format, watch) => {
    const { columns, rows, cut = false } = await table()
    return { ...(await api.exportTable({ columns, rows, title: title.slice(0, 100), format }, watch)), cut }
  }
  return <ExportMenu title={title} offers={[{ name: t('sheets.thisList'), make }]} />
}

type Offer = { name: string; make: (format: Format, watch: Watch) => Promise<Made<Written> & { cut?: boolean }> }

const formats: Format[] = ['xlsx', 'csv']

function ExportMenu({ title, offers }: { title: string; offers: Offer[] }) {
  const { t, language } = useWords()
  const notice = useNotice()
  const work = useWork(async ({ offer, format }: { offer: Offer; format: Format }, watch) => {
    const { result, file, cut = false } = await offer.make(format, watch)
    saveFile(file, fileName(title, format))
    notice(
      result.damaged > 0
        ? t('sheets.damaged', { n: result.damaged })
        : t(cut ? 'sheets.cut' : 'sheets.exported', { n: showCount(result.rows, language) }),
    )
  })
  return (
    <span className={css.buttons}>
      {work.isPending && work.progress.done < work.progress.total && (
        <Meter progress={work.progress} stop={work.stop} />
      )}
      <Menu position="bottom-end">
        <Menu.Target>
          <Button variant="default">{t('sheets.export')}</Button>
        </Menu.Target>
        <Menu.Dropdown>
          {offers.map((offer) => (
            <div key={offer.name} role="group" aria-label={offer.name}>
              <Menu.Label c="var(--ink-soft)">{offer.name}</Menu.Label>
              {formats.map((format) => (
                <Menu.Item key={format} disabled={work.isPending} onClick={() => work.mutate({ offer, format })}>
                  {t(`sheets.${format}`)}
                </Menu.Item>
              ))}
            </div>
          ))}
        </Menu.Dropdown>
      </Menu>
      {work.isError && (
        <Modal opened onClose={work.reset} title={title} closeButtonProps={{ 'aria-label': t('app.close') }}>
          <ProblemNote error={work.error} title={t('sheets.notExported')} />
          <Button mt="sm" data-autofocus onClick={() => work.mutate(work.variables)}>
            {t('sheets.again')}
          </Button>
        </Modal>
      )}
    </span>
  )
}
