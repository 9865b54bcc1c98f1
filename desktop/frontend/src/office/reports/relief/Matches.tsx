// Offers the households of the office's list that have a typed head's name and hamlet.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useApi, useSearchPage } from '../../../base/api/queries'
import type { Values } from '../../../base/api/types'
import { nameKey } from '../../../base/format/fold'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { takenFrom } from './PickDialog'
import { useTexts, type Pack } from './relief'
import { residentsCalls } from '../../people/residents/calls'
import { reliefTexts } from './texts'

type Props = { pack: Pack; onTake: (values: Values) => void }

export function Matches({ head, hamlet, ...props }: Props & { head: string; hamlet: string }) {
  const found = useSearchPage('households', {
    text: head,
    filters: [{ field: 'Thon', op: 'eq', value: hamlet }],
    limit: 30,
  })
  return found.data?.items
    .filter(({ title, values }) => nameKey(title) === nameKey(head) && values.Thon === hamlet)
    .map(({ id }) => <Match key={id} id={id} {...props} />)
}

function Match({ id, pack, onTake }: Props & { id: string }) {
  const { t } = useWords(reliefTexts)
  const api = useApi(residentsCalls)
  const { describe } = useTexts(pack)
  const { data } = useQuery({ queryKey: ['members', id], queryFn: () => api.household('households', id) })
  if (data === undefined) return null
  const values = Object.fromEntries(Object.entries(takenFrom(data)).filter(([, value]) => value !== null))
  return (
    <Note tone="plain">
      <p>
        {t('relief.match', { who: describe({ values }, ['ChuHo', 'NamSinh', 'SoKhau']) })}{' '}
        <Button variant="default" size="compact-sm" onClick={() => onTake(values)}>
          {t('relief.takeMatch')}
        </Button>
      </p>
    </Note>
  )
}
