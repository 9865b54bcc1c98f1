// What a new office still has to set up, on one line that opens. It leaves once that is done or the office is at work.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { useRights, useSearchPage } from '../../../base/api/queries'
import type { Schema } from '../../../base/api/types'
import { navigate, paths } from '../../../base/ui/router'
import { fillableLists, FillButton, FillDialog, type FillableList } from '../../../feature/fields/FillList'
import { useWords } from '../../../base/i18n'
import { receives } from '../state'
import { Chip } from '../../../base/ui/Chip'
import css from './today.module.css'
import { fieldsTexts } from '../../../feature/fields/texts'
import { todayTexts } from './texts'

/** An office with so many dossiers has chosen to do without what is still missing. */
const atWork = 20

export function FirstSteps({ schema }: { schema: Schema }) {
  const { t } = useWords(fieldsTexts, todayTexts)
  const manages = useRights().may('manage')
  const [filling, setFilling] = useState<FillableList | null>(null)
  const size = (list: string) => schema.code_lists[list]?.items.length
  const register = schema.collections.find(receives)?.id ?? ''
  const dossiers = useSearchPage(register, { limit: 1 }, register !== '').data?.total ?? atWork
  const offices = useSearchPage('office', { limit: 1 }, dossiers < atWork).data?.total
  const setting = (id: 'office' | 'officers', to: string) =>
    manages ? (
      <Button variant="default" size="compact-sm" onClick={() => navigate(to)}>
        {t(`firstSteps.${id}.add`)}
      </Button>
    ) : (
      t('firstSteps.askAdministrator')
    )
  const steps = [
    { id: 'office' as const, done: offices !== 0, action: setting('office', paths.new('office')) },
    { id: 'officers' as const, done: (size('CanBo') ?? 2) > 1, action: setting('officers', paths.setting('officers')) },
    ...fillableLists.map((id) => ({
      id,
      done: size(id) !== 0,
      action: <FillButton list={id} open={() => setFilling(id)} />,
    })),
  ]
  // Only the hamlets can be entered without managing the office. The other steps would just push her work down.
  const hasWork = steps.some(({ id, done }) => !done && (manages || id === 'Thon'))
  return (
    <>
      {dossiers < atWork && offices !== undefined && hasWork && (
        <details className={css.setUp}>
          <summary>
            <b>{t('firstSteps.title')}</b>: {t('firstSteps.left', { n: steps.filter(({ done }) => !done).length })}
          </summary>
          <p>{t('firstSteps.lead')}</p>
          <ul className={css.firstSteps}>
            {steps.map(({ id, done, action }) => (
              <li key={id}>
                <span>{t(`firstSteps.${id}.what`)}</span>
                {done ? <Chip tone="ok">{t('firstSteps.done')}</Chip> : action}
              </li>
            ))}
          </ul>
        </details>
      )}
      {filling !== null && <FillDialog list={filling} close={() => setFilling(null)} />}
    </>
  )
}
