// Points officers to the registers that their province has made, which have no place in the menu.
import { useSearchPage } from '../../../../base/api/queries'
import type { Collection, Schema } from '../../../../base/api/types'
import { Link, paths } from '../../../../base/ui/router'
import { useWords } from '../../../../base/i18n'
import { Chip } from '../../../../base/ui/Chip'
import css from './today.module.css'
import { todayTexts } from './texts'

/** With more registers than this, only those that the office hasn't begun are named. */
const alwaysNamed = 4

export function ProvinceRegisters({ schema }: { schema: Schema }) {
  const { t } = useWords(todayTexts)
  const registers = schema.collections.filter(({ id, retired }) => id.startsWith('tinh_') && retired !== true)
  if (registers.length === 0) return null
  const few = registers.length <= alwaysNamed
  return (
    <section className={css.provinceRegisters} aria-label={t('editor.ofProvince')}>
      {t('editor.ofProvince')}:
      {registers.map((register) => (
        <RegisterLink key={register.id} register={register} always={few} />
      ))}
      {!few && <Link to={paths.other}>{t('editor.allRegisters', { n: registers.length })}</Link>}
    </section>
  )
}

function RegisterLink({ register, always }: { register: Collection; always: boolean }) {
  const { t, label } = useWords(todayTexts)
  const empty = useSearchPage(register.id, { limit: 1 }).data?.total === 0
  if (!empty && !always) return null
  return (
    <span>
      <Link to={paths.list(register.id)}>{label(register.label)}</Link>{' '}
      {empty && <Chip tone="wait">{t('editor.notBegun')}</Chip>}
    </span>
  )
}
