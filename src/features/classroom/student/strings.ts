import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('phone', {
  page: 'The lecture’s room',
  join: 'Join a lecture',
  code: 'The code on the wall',
  enter: 'Join',
  invalidCode: 'A code has four letters or digits, and none of them is I, O, 0 or 1.',
  noBroker: 'This copy of Faultline has no rooms. Open the address that stands on the wall.',
  typedCodeWarning:
    'Typed letters only find the room. This phone believes the first lecturer that it hears there, and an open broker cannot keep out a false one. Scanning the QR code is safe from that.',
  privacyNote: 'Nothing personal is asked or sent, unless you put your name under an exercise.',
  looking: 'Looking for the room …',
  roomNotFound:
    'No room has the code {code}. Compare it with the wall; if it is right, the room is not open at the moment.',
  unreachable:
    'This phone cannot reach the room, and keeps trying. Some guest networks block the connection that it needs (WebSockets). Try the university’s own network or your lecturer’s hotspot, turn off a VPN, or raise your hand.',
  connectionLost:
    'The connection is lost. This phone keeps trying, and sends what you answer meanwhile when it is back.',
  lecturerAway: 'Your lecturer’s page is away. What you answer meanwhile is sent when it is back.',
  roomClosed: 'Your lecturer has closed the room.',
  inOtherTab: 'This browser takes part in another tab.',
  switchToThisTab: 'Take part here',
  leave: 'Leave',
  openSimulator: 'Go on in the lab',

  waiting: 'You are in.',
  aboutWaiting: 'The next question will appear here.',
  anonymousHint: 'Nobody sees who chose what.',
  sent: 'Sent. You can change it until the vote closes.',
  right: 'You had it.',
  wrong: 'Not this time.',
  notCounted: 'Your answer did not reach your lecturer in time, so the bars do not have it.',
  closed: 'The vote is closed.',
  follow: 'Follow the lecturer',
  tryYourself: 'Break it yourself',
  backToOwn: 'Back to your run',
  exercise: 'Do the exercise',

  bar: 'Room {code}',
  following: 'You follow the lecturer.',
  ownRun: 'This run is your own.',
  questionOpen: 'A question is open.',
  offline: 'No lecturer is heard.',
  stopFollowing: 'Take over',
  vote: 'Vote',

  submit: 'Hand in to your lecturer',
  resubmit: 'Hand in this one instead',
  nameIsOptional: 'Your run and what you have written above are sent. You may leave out your name.',
  received: 'Your lecturer has it.',
  receivedEarlier: 'Your lecturer has what you handed in before.',
  sending: 'It has not arrived yet. Keep this page open: it is sent until it has.',
  notReceived: 'The room was closed before it arrived. Send the link instead.',
  tooLong: 'This run is too long for the room. Send its link instead.',
})
