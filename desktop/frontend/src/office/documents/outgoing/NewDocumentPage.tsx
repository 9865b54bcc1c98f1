// A new outgoing document: blank, or filled from the record that the address names as ?from=LINK_FIELD/ID.
// With &kind=GM, a meeting gives its invitation instead of the notice of its conclusions.
import { useState } from 'react'
import { useLinks, useRecord } from '../../../base/api/queries'
import type { CollectionProps, Rec, Values } from '../../../base/api/types'
import { Link, paths } from '../../../base/ui/router'
import { useSession } from '../../../base/ui/session'
import { useWords } from '../../../base/i18n'
import { findField, textIn } from '../../../base/schema/fields'
import { Note } from '../../../base/ui/Note'
import { Page } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Reading } from '../../../base/ui/Reading'
import { shortened } from '../../../base/format/text'
import { DraftForm } from './DraftForm'
import { usePrecedents } from './OutgoingPage'
import { invitation, invitationTo, letter, openingFor, signersOf, symbolFor } from './proposals'
import { titleOf } from '../../../feature/record/naming'
import { outgoingTexts } from './texts'

export function NewDocumentPage(pack: CollectionProps) {
  const { collection } = pack
  const { t, label } = useWords(outgoingTexts)
  const [name = '', id = ''] = (new URLSearchParams(location.search).get('from') ?? '').split('/')
  const field = findField(collection, name)
  const to = field?.link?.to
  return (
    <Page
      title={t('outgoing.draft')}
      lead={field && to !== undefined && <OriginLead says={label(field.label)} register={to} id={id} />}
      back={{ to: paths.list(collection.id), label: label(collection.label) }}
      width="full"
    >
      {to === undefined ? (
        <Proposed {...pack} given={{}} />
      ) : (
        <FromOrigin {...pack} link={name} register={to} id={id} />
      )}
    </Page>
  )
}

type Origin = { register: string; id: string }

function OriginLead({ says, register, id }: Origin & { says: string }) {
  const { t } = useWords()
  const origin = useRecord(register, id).data
  const title = origin === undefined ? '' : titleOf(origin, t)
  return (
    <>
      {says} <Link to={paths.record(register, id)}>{shortened(title, 80)}</Link>
    </>
  )
}

function FromOrigin({ link, register, id, ...pack }: CollectionProps & Origin & { link: string }) {
  const origin = useRecord(register, id)
  const links = useLinks(register, id)
  const error = origin.error ?? links.error
  if (origin.data === undefined || links.data === undefined)
    return error === null ? <Reading /> : <ProblemNote error={error} />
  const proposed = links.data.groups.find((group) => group.collection === pack.collection.id && group.field === link)
  const invites = register === 'meetings' && new URLSearchParams(location.search).get('kind') === invitation
  const opening = invites ? invitationTo(origin.data, pack.schema.code_lists.CanBo) : openingFor(origin.data)
  return <Proposed {...pack} given={{ ...(proposed?.proposed as Values), ...opening, [link]: id }} />
}

function Proposed({ given, ...pack }: CollectionProps & { given: Values }) {
  const precedents = usePrecedents()
  return precedents === null ? <Reading /> : <Opened {...pack} {...precedents} given={given} />
}

type OpenedProps = CollectionProps & { given: Values; recent: Rec[]; office: Values | undefined }

/** The proposals are made once, so that a colleague's save doesn't change the form. */
function Opened({ given, ...props }: OpenedProps) {
  const { t } = useWords(outgoingTexts)
  const me = useSession().session.officer.id
  const [initial] = useState<Values>(() => {
    const kind = textIn(given, 'Loai') || letter
    const mine = props.recent.find(({ values }) => values.NguoiSoan === me)
    const unit = textIn(given, 'BoPhan') || textIn(mine?.values, 'BoPhan')
    const [signer] = signersOf(props.recent, props.office)
    return { ...given, ...signer, Loai: kind, BoPhan: unit, KyHieu: symbolFor(kind, unit, props.recent, props.schema) }
  })
  const above = given.HanChe === true && <Note tone="plain" title={t('outgoing.restricted')} />
  return <DraftForm {...props} record={null} initial={initial} above={above} />
}
