// On a province's page of officers: who reads restricted records.
import { Button, Checkbox } from '@mantine/core'
import { useState } from 'react'
import type { Schemas } from '../../../base/api/calls'
import { useApi, useWrite } from '../../../base/api/queries'
import { useSetting } from '../../../base/api/settings'
import { useWords } from '../../../base/i18n'
import { FormDialog } from '../../../base/ui/Form'
import { Card } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { readersCalls } from './calls'
import { readersTexts } from './texts'

export function Readers() {
  const { t } = useWords(readersTexts)
  const { data, error } = useSetting(readersCalls, 'restrictedReaders')
  const [choosing, setChoosing] = useState(false)
  if (data === undefined) return error !== null && <ProblemNote error={error} />
  const names = data.officers.filter(({ reads }) => reads).map(({ name }) => name)
  const choose = (
    <Button variant="default" onClick={() => setChoosing(true)}>
      {t('restrictedReaders.choose')}
    </Button>
  )
  return (
    <Card title={t('restrictedReaders.title')} aside={choose}>
      <p>{names.length === 0 ? t('restrictedReaders.nobody') : names.join(', ')}</p>
      {choosing && <ReadersDialog {...data} close={() => setChoosing(false)} />}
    </Card>
  )
}

function ReadersDialog({ officers, close }: Schemas['RestrictedReaders'] & { close: () => void }) {
  const { t } = useWords(readersTexts)
  const api = useApi(readersCalls)
  const [chosen, setChosen] = useState(officers.filter(({ reads }) => reads).map(({ id }) => id))
  const save = useWrite(['office'], () => api.setRestrictedReaders(chosen), { onSuccess: close })
  return (
    <FormDialog title={t('restrictedReaders.title')} onClose={close} mutation={save} onSubmit={() => save.mutate()}>
      <p>{t('restrictedReaders.effect')}</p>
      <Checkbox.Group
        label={t('restrictedReaders.title')}
        labelProps={{ className: 'visually-hidden' }}
        value={chosen}
        onChange={setChosen}
      >
        {officers.map(({ id, name }) => (
          <Checkbox key={id} value={id} label={`${name} (${id})`} mt={6} />
        ))}
      </Checkbox.Group>
    </FormDialog>
  )
}
