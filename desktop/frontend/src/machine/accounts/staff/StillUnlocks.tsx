// Before an officer is disabled: the machines that only she unlocks, and those that will let her in until they sync.
import type { Schemas } from '../../../base/api/calls'
import type { Officer } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { officersTexts } from './texts'

type Machine = Schemas['MachineHolders']

const names = (machines: Machine[]) => machines.map(({ name }) => name).join(', ')

export function StillUnlocks({ officer, machines }: { officer: Officer; machines: Machine[] }) {
  const { t } = useWords(officersTexts)
  const hers = machines.filter(({ unlocking }) => unlocking.includes(officer.id))
  const onlyHers = hers.filter(({ unlocking }) => unlocking.length === 1)
  const elsewhere = hers.filter(({ here }) => !here)
  return (
    <>
      {onlyHers.length > 0 && (
        <Note tone="bad" alert title={t('protect.leaving.last', { name: officer.name, names: names(onlyHers) })}>
          {t('protect.leaving.lastHow')}
        </Note>
      )}
      {elsewhere.length > 0 && <p>{t('protect.leaving.untilSync', { names: names(elsewhere) })}</p>}
    </>
  )
}
