import { updateTag } from 'next/cache'

export const dynamic = 'force-dynamic'

async function update() {
  'use server'
  updateTag('isr')
}

export default function Page() {
  return <form action={update} />
}
