// Shows the very files that would be published, and publishes them.
import { Button, NativeSelect } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState, type SyntheticEvent } from 'react'
import { bytesOf } from '../../../base/api/base64'
import { useApi, useWrite } from '../../../base/api/queries'
import { useNotice } from '../../../base/ui/notices'
import { useWords } from '../../../base/i18n'
import { FormDialog } from '../../../base/ui/Form'
import { Loaded } from '../../../base/ui/Page'
import { useRollbackDoubt } from '../../../machine/recovery/rollback/useRollback'
import { ShortNote } from '../../../office/dossiers/portal/ShortLists'
import css from './opendata.module.css'
import { openDataKey, useDownload } from './queries'
import { type PublicationChoice, type PublicationPreview, openDataCalls } from './calls'
import { openDataTexts } from './texts'

type Props = { preview: PublicationPreview; choice: PublicationChoice; onAgain: () => void; onClose: () => void }

export function Preview({ preview, choice, onAgain, onClose }: Props) {
  const { t } = useWords(openDataTexts)
  const notice = useNotice()
  const download = useDownload()
  const [name, setName] = useState('index.html')
  const publish = useWrite(openDataKey, useApi(openDataCalls).publishOpenData, {
    onSuccess: () => {
      notice(t('openData.published'))
      onClose()
    },
  })
  const { digest, files, coverage } = preview
  const [partial, none] = [coverage.partial.length, coverage.not_reported.length]
  const counts = { communes: coverage.communes, complete: coverage.communes - partial - none, partial, none }
  const unsure = useRollbackDoubt() !== false
  const error = publish.error ?? download.error
  return (
    <FormDialog
      title={t('openData.previewTitle')}
      size="xl"
      submitLabel={t('openData.publish')}
      busyLabel={t('openData.publishing')}
      mutation={publish}
      error={error}
      onSubmit={() => publish.mutate({ choice, digest })}
      onClose={onClose}
      actions={
        <Button variant="default" onClick={error === null ? () => download.mutate(digest) : onAgain}>
          {t(error === null ? 'openData.download' : 'openData.previewAgain')}
        </Button>
      }
    >
      <ShortNote sources={preview.short_sources} />
      <p>
        {unsure ? <b>{t('rollback.openData')}</b> : t('openData.coverage', counts)}{' '}
        {t('openData.size', { files: files.length, size: Math.ceil(preview.bytes / 1000) })}
      </p>
      <NativeSelect
        label={t('openData.file')}
        data={files.map((value) => ({ value, label: value === 'index.html' ? t('openData.firstPage') : value }))}
        value={name}
        onChange={(event) => setName(event.currentTarget.value)}
      />
      <div className={css.viewer}>
        <FileView digest={digest} name={name} onLink={(to) => files.includes(to) && setName(to)} />
      </div>
      <p>{t('openData.irrevocable')}</p>
    </FormDialog>
  )
}

/** More lines than this would make an old PC slow. */
const shownLines = 500

function FileView({ digest, name, onLink }: { digest: string; name: string; onLink: (to: string) => void }) {
  const { t } = useWords(openDataTexts)
  const api = useApi(openDataCalls)
  const file = useQuery({
    queryKey: ['open data file', digest, name],
    queryFn: async () => new TextDecoder().decode(bytesOf((await api.openDataFile(digest, name)).content)),
    staleTime: Infinity,
  })
  // The frame runs no script and has no address, so its links are followed from here.
  const followLinks = ({ currentTarget: frame }: SyntheticEvent<HTMLIFrameElement>) =>
    frame.contentDocument?.addEventListener('click', (event) => {
      event.preventDefault()
      onLink((event.target as Element).closest('a')?.getAttribute('href') ?? '')
    })
  return (
    <Loaded query={file}>
      {(text) => {
        if (name.endsWith('.html'))
          return <iframe key={name} title={name} sandbox="allow-same-origin" srcDoc={text} onLoad={followLinks} />
        const lines = text.trimEnd().split('\n')
        return (
          <>
            <pre>{lines.slice(0, shownLines).join('\n')}</pre>
            {lines.length > shownLines && <p>{t('openData.moreLines', { n: lines.length - shownLines })}</p>}
          </>
        )
      }}
    </Loaded>
  )
}
