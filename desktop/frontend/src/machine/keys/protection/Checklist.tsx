// The settings' first page: what is still open before this machine holds real data, and what else the office lacks.
import { Button } from '@mantine/core'
import { useState } from 'react'
import type { Schema } from '../../../base/api/types'
import { Link, paths } from '../../../base/ui/router'
import { useWords } from '../../../base/i18n'
import { Page } from '../../../base/ui/Page'
import { useIsPractice } from '../../../base/ui/PracticeMark'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Reading } from '../../../base/ui/Reading'
import { FillDialog, type FillableList } from '../../../feature/fields/FillList'
import css from './protection.module.css'
import { protectionFirstTexts } from './texts.first'
import { useChecklist, useFirstEntries } from './useChecklist'

/** `step` is the address of the page where it is done, or opens a dialog. */
type Item = { id: string; done: boolean; title: string; detail?: string; step: string | (() => void) | undefined }

export function Checklist({ schema }: { schema: Schema }) {
  const { t, label } = useWords(protectionFirstTexts)
  const { data, error } = useChecklist()
  const heading = t(useIsPractice() ? 'protect.checklist.practiceTitle' : 'protect.checklist.title')
  const [filling, setFilling] = useState<FillableList | null>(null)
  const entries = useFirstEntries(schema).map(({ id, done }) => ({
    id,
    done,
    title: t(`protect.checklist.entry.${id}`),
    step: id === 'office' ? paths.new(id) : () => setFilling(id),
  }))
  if (error !== null) return <ProblemNote error={error} />
  if (data === undefined) return <Reading />
  const items = data.items.map(({ title, detail, page, ...item }) => ({
    ...item,
    title: label(title),
    detail: label(detail),
    step: page === undefined ? undefined : paths.setting(page),
  }))
  const required = items.filter(({ optional }) => optional !== true)
  const advised = [...items.filter(({ optional }) => optional === true), ...entries].filter(({ done }) => !done)
  const counts = { done: required.filter(({ done }) => done).length, all: required.length }
  return (
    <Page title={heading} lead={counts.all > 0 && t('protect.checklist.count', counts)}>
      <Items items={required} />
      {advised.length > 0 && (
        <div className={css.advised}>
          <h3>{t('protect.checklist.advised')}</h3>
          <Items items={advised} />
        </div>
      )}
      {filling !== null && <FillDialog list={filling} close={() => setFilling(null)} />}
    </Page>
  )
}

function Items({ items }: { items: Item[] }) {
  const { t } = useWords(protectionFirstTexts)
  const doIt = t('protect.checklist.doIt')
  return (
    <ul className={css.checklist}>
      {items.map(({ id, done, title, detail, step }) => {
        const button = { variant: 'default', size: 'compact-sm', 'aria-label': `${doIt}: ${title}`, children: doIt }
        return (
          <li key={id} data-item={id} data-done={done}>
            <span className={css.mark} role="img" aria-label={t(`protect.checklist.${done ? 'done' : 'open'}`)}>
              {done && '✓'}
            </span>
            <div>
              <b>{title}</b> <span className={css.soft}>{detail}</span>
            </div>
            {!done && typeof step === 'string' && <Button {...button} component={Link} to={step} />}
            {!done && typeof step === 'function' && <Button {...button} onClick={step} />}
          </li>
        )
      })}
    </ul>
  )
}
