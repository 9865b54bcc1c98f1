// The attachments that have vanished from this machine, for an administrator to recover or to give up.
import { Button, Group } from '@mantine/core'
import { useState } from 'react'
import { useApi, useRecord, useSchema, useWrite } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { FormDialog } from '../../../base/ui/Form'
import { Card } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Link, paths } from '../../../base/ui/router'
import { type LostFile, type LostFiles as Losses, lostFilesCalls } from './calls'
import { useLostFiles } from './queries'
import { lostFilesTexts } from './texts'

export function LostFiles() {
  const { t } = useWords(lostFilesTexts)
  const { data: losses, error } = useLostFiles()
  const search = useWrite(['node'], useApi(lostFilesCalls).searchLostFiles)
  // The dialog keeps the list that she was looking at, so that it accepts no later loss.
  const [accepting, setAccepting] = useState<Losses | null>(null)
  if (error !== null) return <ProblemNote error={error} />
  if (losses === undefined || losses.count === 0) return null
  const unlisted = losses.count - losses.files.length
  return (
    <Card title={t('files.losses.title', { n: losses.count })}>
      <ul>
        {losses.files.map((file) => (
          <LostRow key={file.record + file.hash} file={file} />
        ))}
        {unlisted > 0 && <li>{t('files.losses.unlisted', { n: unlisted })}</li>}
      </ul>
      <p>{t('files.losses.how')}</p>
      {search.isError && <ProblemNote error={search.error} />}
      <p role="status">{search.isSuccess && t('files.losses.searched')}</p>
      <Group gap="xs" mt="xs">
        <Button size="compact-sm" loading={search.isPending} onClick={() => search.mutate()}>
          {t('files.losses.search')}
        </Button>
        <Button size="compact-sm" variant="default" onClick={() => setAccepting(losses)}>
          {t('files.losses.accept')}…
        </Button>
      </Group>
      {accepting !== null && <Acceptance losses={accepting} close={() => setAccepting(null)} />}
    </Card>
  )
}

/** The names come from the record, so only somebody who may read it sees them. */
function LostRow({ file }: { file: LostFile }) {
  const { t, label } = useWords(lostFilesTexts)
  const record = useRecord(file.collection, file.record).data
  const collection = useSchema().data?.collections.find(({ id }) => id === file.collection)
  if (record === undefined || collection === undefined) return <li>{t('files.losses.unnamed')}</li>
  const code = record.values[collection.code ?? collection.title]
  return (
    <li>
      {record.files?.find(({ hash }) => hash === file.hash)?.name ?? t('files.losses.unnamed')} ·{' '}
      <Link to={paths.record(file.collection, file.record)}>
        {label(collection.label)} {typeof code === 'string' && code}
      </Link>
    </li>
  )
}

function Acceptance({ losses, close }: { losses: Losses; close: () => void }) {
  const { t } = useWords(lostFilesTexts)
  const accept = useWrite(['node'], useApi(lostFilesCalls).acceptLostFiles, { onSuccess: close })
  return (
    <FormDialog
      title={t('files.losses.title', { n: losses.count })}
      submitLabel={t('files.losses.accept')}
      mutation={accept}
      onSubmit={() => accept.mutate(losses.mark)}
      onClose={close}
    >
      <p>{t('files.losses.consequence')}</p>
    </FormDialog>
  )
}
