// What must not be forgotten: all of it on a sheet to print each morning.
import { Button } from '@mantine/core'
import { Fragment, useState } from 'react'
import { useAtProvince } from '../../../../base/api/queries'
import type { Schema } from '../../../../base/api/types'
import { Link, paths } from '../../../../base/ui/router'
import { useSession } from '../../../../base/ui/session'
import { showDay, showMoment } from '../../../../base/format/time'
import { dotted } from '../../../../base/format/text'
import { useWords } from '../../../../base/i18n'
import { captionOf } from '../../../../feature/record/naming'
import { Tabs } from '../../../../base/ui/Tabs'
import { ExportTasks } from '../../../exports/ExportTasks'
import { Card, Page } from '../../../../base/ui/Page'
import { OnPaper, Sheet } from '../../../../base/ui/Paper'
import css from './today.module.css'
import { holderText } from '../../../../feature/record/holder'
import { AwayButton } from '../../../registers/batch/Handover'
import { ShortMark } from '../../portal/ShortLists'
import { useReminders, useToday, groupsOf } from './queries'
import type { Reminder, Reminders } from './calls'
import { listTexts } from '../../../../feature/list/texts'
import { recordTexts } from '../../../../feature/record/texts'
import { overviewTexts } from '../../../overview/texts'
import { todayTexts } from './texts'

function useRegisterName(schema: Schema) {
  const { label } = useWords()
  return ({ collection }: Reminder['record']) =>
    schema.collections.filter(({ id }) => id === collection).map((c) => label(c.label))[0]
}

export function RemindersPage({ schema }: { schema: Schema }) {
  const { t } = useWords(todayTexts)
  const { officer } = useSession().session
  const [everyone, setEveryone] = useState(false)
  const reminders = useReminders(everyone, 1000)
  const { data } = reminders
  const today = useToday(null, 1, null)
  const whose = everyone ? t('whose.all') : officer.name
  const listed = ({ items, total, partial }: Reminders) => ({
    items: items.map(({ record, reason }) => ({ ...record, remark: t(`remind.${reason}`) })),
    cut: partial || items.length < total,
  })
  const actions = (
    <>
      <ShortMark sources={today.data?.short_sources} />
      <Tabs
        name={t('whose.label')}
        options={[false, true]}
        chosen={everyone}
        words={(all) => t(all ? 'whose.all' : 'whose.mine')}
        choose={setEveryone}
      />
      <AwayButton schema={schema} />
      {data !== undefined && <ExportTasks title={t('remind.title')} read={() => listed(data)} />}
      <Button onClick={() => window.print()} disabled={data === undefined}>
        {t('remind.print')}
      </Button>
    </>
  )
  return (
    <Page title={t('remind.title')} actions={actions} query={reminders}>
      {(all) => (
        <Card flush className={css.sheet}>
          <MorningSheet schema={schema} data={all} whose={whose} />
          <OnPaper>
            <MorningSheet schema={schema} data={all} whose={whose} />
          </OnPaper>
        </Card>
      )}
    </Page>
  )
}

const columns = [
  ['register', '20%'],
  ['what', '36%'],
  ['who', '19%'],
  ['due', '13%'],
  ['reached', '12%'],
] as const

function MorningSheet({ schema, data, whose }: { schema: Schema; data: Reminders; whose: string }) {
  const { t } = useWords(listTexts, recordTexts, overviewTexts, todayTexts)
  const registerOf = useRegisterName(schema)
  const holderOf = ({ record }: Reminder) => record.secret !== true && dotted(holderText(record, t), record.department)
  // A server has a copy of one document for each office. Without numbers, their rows would all read the same.
  const atServer = useAtProvince()
  const folded = (items: Reminder[]) => {
    const rows = new Map<string, { item: Reminder; count: number }>()
    for (const item of items) {
      const { record, due_ms, level } = item
      const shown = [record.collection, captionOf(record, t), holderOf(item), due_ms, level]
      const key = atServer && record.code === '' && record.secret !== true ? JSON.stringify(shown) : record.id
      rows.set(key, { item, count: (rows.get(key)?.count ?? 0) + 1 })
    }
    return [...rows.values()]
  }
  const row = ({ item, item: { record, due_ms, level }, count }: { item: Reminder; count: number }) => (
    <tr key={record.id}>
      <td>
        {registerOf(record)} <span className={css.number}>{record.code}</span>
      </td>
      <td>
        <Link to={count > 1 ? paths.list(record.collection) : paths.record(record.collection, record.id)}>
          {captionOf(record, t)}
        </Link>
        {count > 1 && ` (${t('remind.alike', { n: count })})`}
      </td>
      <td>{holderOf(item)}</td>
      <td>{due_ms !== null && showMoment(due_ms)}</td>
      <td>{level !== 'holder' && t(`remind.${level}`)}</td>
    </tr>
  )
  return (
    <Sheet
      title={`${t('remind.sheet')} ${showDay(data.as_of_ms)}`}
      below={dotted(whose, t('remind.asOf', { at: showMoment(data.as_of_ms) }))}
    >
      {data.total === 0 && <p>{t('remind.nothing')}</p>}
      {(data.partial || data.items.length < data.total) && <p>{t('remind.partial')}</p>}
      {groupsOf(data).map(({ reason, count, items }) => (
        <Fragment key={reason}>
          <h3>
            {t(reason === 'urgent' ? 'figures.urgent' : `remind.${reason}`)} ({count})
          </h3>
          <table data-reason={reason}>
            <thead>
              <tr>
                {columns.map(([name, width]) => (
                  <th key={name} style={{ width }}>
                    {t(`remind.${name}`)}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>{folded(items).map(row)}</tbody>
          </table>
        </Fragment>
      ))}
    </Sheet>
  )
}
