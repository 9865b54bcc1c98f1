// The signatures of a PDF file on a record: a few words on its tile, and all findings when it is opened.
import { Button } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useApi, useRights } from '../../../base/api/queries'
import type { Rec, RecordFile } from '../../../base/api/types'
import { showBytes } from '../../../base/format/number'
import { showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { Loaded } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Link, paths } from '../../../base/ui/router'
import { saveFile } from '../../../base/ui/saveFile'
import { Table, type Column } from '../../../base/ui/Table'
import css from './signatures.module.css'
import { tones, verdictOf } from './verdict'
import { type Signature, type SignatureCheck, signaturesCalls } from './calls'
import { recordTexts } from '../../../feature/record/texts'
import { signaturesTexts } from './texts'

type Props = { record: Rec; file: RecordFile }

const isChecked = (file: RecordFile) => /\.pdf$/i.test(file.name) && file.here && file.locked !== true

/** A check reads the whole file, so it is repeated when the file is shown again, and not at every change of a record. */
function useCheck({ record, file }: Props) {
  const api = useApi(signaturesCalls)
  return useQuery({
    queryKey: ['signatures', record.id, file.hash],
    queryFn: () => api.signatures(record.collection, record.id, file.hash),
    enabled: isChecked(file),
    refetchOnWindowFocus: false,
    gcTime: 0,
  })
}

export function SignatureMark(props: Props) {
  const { t } = useWords(signaturesTexts)
  const { data, isError } = useCheck(props)
  if (!isChecked(props.file)) return null
  const verdict = isError ? 'unread' : data && verdictOf(data)
  return (
    <span className={css.mark} data-signatures={verdict} data-tone={verdict && tones[verdict]}>
      {t(verdict === undefined ? 'signatures.checking' : `signatures.verdict.${verdict}`)}
    </span>
  )
}

export function Signatures(props: Props) {
  const { t } = useWords(signaturesTexts)
  const query = useCheck(props)
  if (!isChecked(props.file)) return null
  return (
    <section className={css.findings} aria-label={t('signatures.title')}>
      <Loaded query={query}>{(check) => <Findings {...props} check={check} />}</Loaded>
    </section>
  )
}

function Findings({ check, ...props }: Props & { check: SignatureCheck }) {
  const { t, language } = useWords(signaturesTexts)
  const manages = useRights().may('manage')
  const verdict = verdictOf(check)
  const { unread, signatures, added_bytes: added, added_annotations: count } = check
  const unconfirmed = signatures.some(({ state, trust }) => state === 'valid' && trust === 'unconfirmed')
  return (
    <>
      <Note tone={tones[verdict] === 'ok' ? 'plain' : tones[verdict]} title={t(`signatures.verdict.${verdict}`)}>
        <p>{verdict === 'unread' ? t(`signatures.unread.${unread ?? 'broken'}`) : t(`signatures.means.${verdict}`)}</p>
        {added > 0 && (
          <p>
            {t('signatures.added', { size: showBytes(added, language) })}{' '}
            {check.added_unseen === true ? t('signatures.unseen') : count > 0 && t('signatures.annotations', { count })}
          </p>
        )}
        {unconfirmed && (
          <p>
            {manages ? (
              <Link to={paths.setting('keys')}>{t('signatures.toCertificates')}</Link>
            ) : (
              t('signatures.askAdministrator')
            )}
          </p>
        )}
      </Note>
      {signatures.length > 0 && <Signers {...props} signatures={signatures} />}
    </>
  )
}

function Signers({ record, file, signatures }: Props & { signatures: Signature[] }) {
  const { t } = useWords(recordTexts, signaturesTexts)
  const api = useApi()
  const rows = signatures.map((signature, i) => ({ ...signature, number: i + 1 }))
  type Row = (typeof rows)[number]
  // Later revisions are only appended, so the beginning of the file is exactly what was signed.
  const download = useMutation({
    mutationFn: async ({ signed_bytes, number }: Row) => {
      const whole = await api.fileContent(record.collection, record.id, file.hash)
      const name = t('signatures.asSignedName', { name: file.name.replace(/\.pdf$/i, ''), number })
      saveFile(whole.slice(0, signed_bytes), name)
    },
  })
  const columns: Column<Row>[] = [
    {
      id: 'signer',
      header: t('signatures.signer'),
      value: ({ signer }) => signer || t('signatures.nameless'),
      detail: ({ body }) => body,
    },
    {
      id: 'time',
      header: t('signatures.time'),
      width: 'fit',
      value: ({ signed_ms: ms }) => (ms === undefined ? t('signatures.nameless') : showMoment(ms)),
    },
    {
      id: 'result',
      header: t('signatures.result'),
      value: ({ state, trust }) => t(state === 'valid' ? `signatures.trust.${trust}` : `signatures.state.${state}`),
      detail: ({ issuer, expired, weak, pages_differ }) =>
        [
          pages_differ && t('signatures.pagesDiffer'),
          issuer && t('signatures.issuer', { issuer }),
          expired && t('signatures.expired'),
          weak && t('signatures.weak'),
        ]
          .filter(Boolean)
          .join(' '),
    },
    {
      id: 'actions',
      header: '',
      kind: 'actions',
      cell: (row) =>
        row.state === 'valid' &&
        row.signed_bytes < file.size && (
          <Button size="compact-sm" variant="default" onClick={() => download.mutate(row)}>
            {t('signatures.asSigned')}
          </Button>
        ),
    },
  ]
  return (
    <>
      {download.isError && <ProblemNote error={download.error} title={t('files.unread')} />}
      <Table label={t('signatures.title')} columns={columns} rows={rows} rowKey={({ number }) => number} />
      <p className={css.limits}>
        {t('signatures.limits')} {signatures.length > 1 && t('signatures.several')}
      </p>
    </>
  )
}
