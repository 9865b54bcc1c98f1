// Every founding asks for a drive for backups, and goes on without one only after "not now".
import { Autocomplete, Checkbox } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import type { Api } from '../../../base/api/client'
import { useWords } from '../../../base/i18n'
import { useDraft } from './draft'
import { setupCalls } from './calls'
import { setupTexts } from './texts'

const plugMs = 3_000

/** `watching` looks for drives that are plugged in later. `path` is empty after "not now". */
export function useBackupPlace(api: Api, secret: string, watching: boolean) {
  const [step] = useDraft('step')
  const places = useQuery({
    queryKey: ['setup-backup-places'],
    queryFn: () => api.with(setupCalls).backupPlaces(secret),
    refetchInterval: watching && plugMs,
    enabled: step === '', // The place is chosen by then, and a founded node no longer answers this.
  }).data?.map(({ path }) => path)
  const [typed, setTyped] = useDraft('backups', places?.[0])
  const [later, setLater] = useDraft('backupsLater')
  const notNow = later !== ''
  return {
    places,
    typed,
    setTyped,
    notNow,
    setNotNow: (on: boolean) => setLater(on ? 'yes' : ''),
    path: notNow ? '' : typed.trim(),
    missing: !notNow && typed.trim() === '',
    /** Makes the proposed drive the choice, so that one that is plugged in later doesn't replace it. */
    keep: () => typed !== '' && setTyped(typed),
  }
}

export function BackupField({ place, tried }: { place: ReturnType<typeof useBackupPlace>; tried: boolean }) {
  const { t } = useWords(setupTexts)
  return (
    <>
      <Autocomplete
        label={t('setup.backups')}
        description={t(place.places?.length === 0 ? 'setup.backupsNoDrive' : 'setup.backupsHint')}
        name="backups"
        data={place.places ?? []}
        filter={({ options }) => options}
        value={place.notNow ? '' : place.typed}
        onChange={place.setTyped}
        disabled={place.notNow}
        error={tried && place.missing ? t('setup.backupsNeeded') : undefined}
      />
      <Checkbox
        label={t('setup.backupsLater')}
        name="no-backup"
        checked={place.notNow}
        onChange={(event) => place.setNotNow(event.currentTarget.checked)}
      />
    </>
  )
}
