// What a restricted record's page says about who, and which machine, can read it.
import { Group } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import type { Rec } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { OpenPage } from '../../machine/machines/OpenPage'
import { Note } from '../../base/ui/Note'
import { Waiting } from './Waiting'
import { restrictedCalls } from './calls'
import { Icon } from '../../base/ui/icons'
import view from '../../feature/record/view.module.css'
import { restrictedFirstTexts } from './texts.first'

export function RestrictedNote({ record }: { record: Rec }) {
  const { t } = useWords(restrictedFirstTexts)
  const api = useApi(restrictedCalls)
  const { data } = useQuery({
    queryKey: ['restricted', record.id, record.version],
    queryFn: () => api.recordEncryption(record.id),
    refetchInterval: (query) => (query.state.data?.encrypts === true ? 10_000 : false),
  })
  const others = data?.marked.filter(({ self }) => !self) ?? []
  return (
    <>
      {record.locked === true ? (
        <Note tone="wait" title={t('restricted.locked')}>
          {data !== undefined && t(others.length > 0 ? 'restricted.lockedHint' : 'restricted.lockedNoKey')}
          {others.map((machine) => (
            <Group key={machine.device} gap="sm">
              {machine.name}
              <OpenPage machine={machine} />
            </Group>
          ))}
        </Note>
      ) : (
        <small className={view.quiet}>
          <Icon name="locked" size={12} /> {t('links.secretHint')}{' '}
          {data?.encrypts === true && t('restricted.encrypted')}
        </small>
      )}
      <Waiting machines={data?.waiting ?? []} />
    </>
  )
}
