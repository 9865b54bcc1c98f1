// A household's members and poverty classes: on its own page, on a resident's, and on the page of a person.
import { Button, Group } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { asProblem } from '../../../base/api/problem'
import { useApi, useReadOnly } from '../../../base/api/queries'
import type { Collection, Rec, Schema, Value } from '../../../base/api/types'
import { Link, paths } from '../../../base/ui/router'
import { showDate } from '../../../base/format/time'
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { lazyComponent } from '../../../base/loading'
import { receives } from '../../dossiers/reception/state'
import { DeriveButton } from '../../../feature/record/Derive'
import { Links } from '../../../feature/record/Links'
import { linksTo } from '../../../base/schema/fields'
import { Card, InHeading } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Table, type Column } from '../../../base/ui/Table'
import { statusOf } from './residents'
import { isHouseholdRegister, povertyReviews } from '../households/registers'
import { useSeesResidents } from '../households/rights'
import { SourceLine } from './SourceLine'
import { type HouseholdReview, type HouseholdView, type ResidentCard, residentsCalls } from './calls'
import { useIsEditing } from '../../../feature/record/Editing'
import { receptionPaths } from '../../dossiers/reception/paths'
import { privacyFirstTexts } from '../../../privacy/texts.first'
import { residentsTexts } from './texts'

const CitizenRequest = lazyComponent(() => import('../../../privacy/CitizenRequest'), 'CitizenRequest', {
  quiet: true,
})

/** The registers whose pages show a household instead of their links. */
export const showsHousehold = ({ id }: Collection) => isHouseholdRegister(id) || id === povertyReviews

export function useHousehold(collection: string, id: string, number = '') {
  const api = useApi(residentsCalls)
  return useQuery({
    queryKey: ['records', 'household', collection, id, number],
    queryFn: () => api.household(collection, id, number),
    enabled: useSeesResidents(),
  })
}

/** For a person's page. It draws nothing unless she is surely one of the residents. */
export function PersonsHousehold({ collection, id, number }: { collection: string; id: string; number: string }) {
  const { data, error } = useHousehold(collection, id, number)
  if (data === undefined || data.id === '') return error && <ProblemNote error={error} />
  return (
    <>
      <HerHousehold household={data} />
      <SourceLine collection="residents" hamlet={data.hamlet_code} />
    </>
  )
}

type Props = { schema: Schema; collection: Collection; record: Rec }

export function HouseholdPanel(props: Props) {
  if (props.collection.id !== povertyReviews) return <OwnHousehold {...props} />
  const home = props.record.values['Ho']
  return typeof home === 'string' && <ReviewedHousehold {...props} home={home} />
}

function ReviewedHousehold({ home, ...props }: Props & { home: string }) {
  const { data, error } = useHousehold('households', home)
  if (data === undefined && error === null) return null
  if (data !== undefined && data.id !== '')
    return <HerHousehold household={data} shownYear={props.record.values['Nam']} />
  if (error && asProblem(error).code !== 'not_found') return <ProblemNote error={error} />
  return <Links {...props} /> // It says that the household is gone.
}

function OwnHousehold(props: Props) {
  const { t } = useWords(residentsTexts)
  const { schema, collection, record } = props
  const { data, error } = useHousehold(collection.id, record.id)
  const add = (register: string) => {
    const target = linksTo(schema, collection.id).find((link) => link.collection.id === register)
    return target && <DeriveButton schema={schema} target={target} origin={record.id} />
  }
  if (data === undefined) return error && <ProblemNote error={error} />
  if (collection.id !== 'households')
    return (
      <>
        {collection.id === 'residents' && data.person !== undefined && <Services {...props} resident={data.person} />}
        {data.id !== '' && <HerHousehold household={data} />}
      </>
    )
  return (
    <>
      <Card flush title={t('residents.members')} aside={add('residents')}>
        <Members household={data} />
      </Card>
      <Card flush title={t('residents.reviews')} aside={add('poverty_reviews')}>
        <Reviews reviews={data.reviews} />
      </Card>
      <SourceLine collection="poverty_reviews" hamlet={data.hamlet_code} />
    </>
  )
}

/** What a person's page offers, for a resident who may have none. */
function Services({ schema, collection, resident }: Props & { resident: ResidentCard }) {
  const { t } = useWords(privacyFirstTexts)
  const [asked, setAsked] = useState(false)
  const editing = useIsEditing() // Then saving is the page's main step.
  const receiving = schema.collections.find(receives)
  const readOnly = useReadOnly(collection)
  return (
    <Group gap="xs">
      {receiving !== undefined && !readOnly && resident.status !== 'died' && (
        <InHeading>
          <Button
            variant={editing ? 'default' : 'filled'}
            component={Link}
            to={receptionPaths.receiveFor(receiving.id, collection.id, resident.id)}
          >
            {t('reception.title')}
          </Button>
        </InHeading>
      )}
      <Button variant="default" onClick={() => setAsked(true)}>
        {t('privacy.request')}
      </Button>
      {asked && (
        <CitizenRequest
          collection={collection.id}
          id={resident.id}
          name={resident.name}
          close={() => setAsked(false)}
        />
      )}
    </Group>
  )
}

/** `shownYear` is the round whose class the page has already. */
function HerHousehold({ household, shownYear }: { household: HouseholdView; shownYear?: Value | undefined }) {
  const { t } = useWords(residentsTexts)
  const [newest] = household.reviews
  const poverty =
    newest !== undefined &&
    newest.year !== shownYear &&
    t('residents.inRound', { class: t(`residents.class.${newest.class}`), year: newest.year })
  const title = (
    <Link to={paths.record('households', household.id)}>{t('residents.household', { head: household.head })}</Link>
  )
  return (
    <Card flush title={title} aside={dotted(household.hamlet, poverty)}>
      <Members household={household} />
    </Card>
  )
}

function Members({ household: { members, person } }: { household: HouseholdView }) {
  const { t } = useWords(residentsTexts)
  const columns: Column<ResidentCard>[] = [
    { id: 'name', header: t('residents.name'), value: ({ name }) => name, detail: (member) => statusOf(member, t) },
    { id: 'relation', header: t('residents.relation'), value: ({ relation }) => relation },
    { id: 'born', header: t('residents.born'), value: ({ born }) => showDate(born) },
  ]
  return (
    <Table
      label={t('residents.members')}
      columns={columns}
      rows={members}
      rowKey={({ id }) => id}
      href={({ id }) => paths.record('residents', id)}
      rowProps={({ id, status }) => ({
        tone: id === person?.id ? 'current' : status === 'present' ? undefined : 'muted',
      })}
      empty={t('residents.noMembers')}
    />
  )
}

function Reviews({ reviews }: { reviews: HouseholdReview[] }) {
  const { t } = useWords(residentsTexts)
  const columns: Column<HouseholdReview>[] = [
    { id: 'year', header: t('residents.year'), value: ({ year }) => String(year) },
    {
      id: 'class',
      header: t('residents.classified'),
      value: (review) => t(`residents.class.${review.class}`),
      detail: ({ replaced }) => (replaced ? t('residents.replaced') : ''),
    },
    { id: 'basis', header: t('residents.basis'), value: ({ basis }) => basis },
  ]
  return (
    <Table
      label={t('residents.reviews')}
      columns={columns}
      rows={reviews}
      rowKey={({ id }) => id}
      href={({ id }) => paths.record('poverty_reviews', id)}
      rowProps={({ replaced }) => ({ tone: replaced ? 'muted' : undefined })}
      empty={t('residents.noReviews')}
    />
  )
}
