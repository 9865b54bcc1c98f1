// The year's days off and days worked: the country's, the province's, and the office's own, which come first.
import { Button, Select } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useNode } from '../api/queries'
import { Link, navigate, paths } from '../app/router'
import { officeDay, showDate } from '../format/time'
import { pick, useWords } from '../i18n'
import node from '../node/node.module.css'
import { Note } from '../ui/Note'
import { ProblemNote } from '../ui/ProblemNote'
import { SourceMark } from '../ui/SourceMark'
import { Part } from './Part'

export function CalendarPage() {
  const { t, language } = useWords()
  const api = useApi()
  const now = useNode().data?.now_ms
  const [picked, setPicked] = useState<number | null>(null)
  const this_ = now === undefined ? null : Number(officeDay(now).slice(0, 4))
  const year = picked ?? this_
  const calendar = useQuery({
    queryKey: ['office', 'calendar', year],
    queryFn: () => api.calendar(year ?? 0),
    enabled: year !== null,
  })
  const years = this_ === null ? [] : [this_ - 1, this_, this_ + 1]
  return (
    <Part
      title={t('settings.calendar')}
      hint={t('settings.calendarHint')}
      action={
        <div style={{ display: 'flex', gap: 8 }}>
          <Select
            size="xs"
            w={90}
            aria-label={t('care.year')}
            data={years.map(String)}
            value={year === null ? null : String(year)}
            allowDeselect={false}
            onChange={(value) => setPicked(Number(value))}
          />
          <Button onClick={() => navigate(paths.new('office_days'))}>{t('care.addDay')}</Button>
        </div>
      }
    >
      {calendar.isError && <ProblemNote error={calendar.error} />}
      {calendar.data?.known === false && <Note tone="wait">{t('care.unknownYear')}</Note>}
      <table className={node.table}>
        <tbody>
          {calendar.data?.days.map((day) => (
            <tr key={day.day + day.from}>
              <th scope="row">{showDate(day.day)}</th>
              <td>{t(day.work ? 'care.work' : 'care.off')}</td>
              <td>
                {day.record === '' || day.record === undefined ? (
                  pick(day.name, language)
                ) : (
                  <Link to={paths.record('office_days', day.record)}>{pick(day.name, language)}</Link>
                )}
                <small>{day.basis}</small>
              </td>
              <td>
                {day.from === 'office' ? (
                  t('care.own')
                ) : day.from === 'province' ? (
                  <Link to={paths.rules}>{t('rules.ofProvince')}</Link>
                ) : (
                  <SourceMark source={null} confidence={day.confidence} />
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </Part>
  )
}
