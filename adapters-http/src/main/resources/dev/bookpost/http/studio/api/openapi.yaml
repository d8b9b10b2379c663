openapi: 3.1.1
info:
  title: Bookpost
  version: '2'
  description: |
    To get started, sign up, sign in and send the token as `Authorization: Bearer <token>`. Then choose a resource,
    list its available times and book one.

    Timestamps are in UTC and durations use ISO 8601. Unknown fields are rejected, and null is treated as absent. Request
    bodies are limited to 64 KiB and 32 levels of nesting. To page through a list, pass `next` as `cursor` until it is null.

    The response header `Bookpost-Ignored-Parameters` names the query parameters that were not used. A write is refused
    with 400 if it would have to ignore a true `dryRun`, or one of a bulk action's `x-filters`. Error messages follow
    `Accept-Language`, in English or Korean.

    A request over one of these limits gets 429. Each process counts for itself.

    | What | Limit |
    |---|---|
    | Requests from one IP address | 1,000 in ten seconds |
    | Sign-ups from one IP address | 100 an hour. Members whom staff add do not count |
    | Wrong passwords from one IP address | 100 in 15 minutes, and 10 for one account |
    | One member's requests to book, move or wait, also with `memberAsked` | 120 an hour |
    | Emails that requests can cause to one mailbox: account links, a token's invitations outside an import, and a member's bookings and moves while her address is unconfirmed | 5 an hour |

    The invitation from a token's `POST /api/members` counts toward the mailbox's limit, but is never refused. A studio can
    have 100 API tokens.
servers:
  - { url: ., description: The server that serves this file }
security:
  - bearer: []

paths:
  /api/members:
    post:
      operationId: signUp
      tags: [Members]
      summary: Sign up
      description: Sends a confirmation email. Operators and the front desk can omit the password to invite someone, who then chooses
        a password through the emailed link. They can also omit the address, which responses then show as an empty string.
      parameters:
        - { name: Idempotency-Key, in: header, description: 'Without an address, the same key and body return the same member.', schema: { type: string } }
      security: [{}, { bearer: [] }]
      requestBody:
        content:
          application/json:
            schema: { $ref: '#/components/schemas/SignUp' }
            example: { email: minji@mail.example, name: Min-ji, password: long enough }
      responses:
        '201': { $ref: '#/components/responses/Member' }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
    get:
      operationId: listMembers
      tags: [Members]
      summary: Find members (staff)
      parameters:
        - { name: query, in: query, description: 'Part of a name, address or phone number; a full address matches only its owner', schema: { type: string } }
        - { name: email, in: query, description: 'A full address, in any case. Anything else, even an empty value, matches nobody', schema: { type: string } }
        - { $ref: '#/components/parameters/Cursor' }
        - { $ref: '#/components/parameters/Limit' }
      responses:
        '200': { $ref: '#/components/responses/Members' }
        default: { $ref: '#/components/responses/Refused' }
  /api/members/{id}:
    patch:
      operationId: updateMember
      tags: [Running a studio]
      summary: Edit a member (operators, front desk)
      description: An empty email removes the address. The address of staff, or of an account with a password, cannot be changed.
      parameters:
        - { $ref: '#/components/parameters/Id' }
      requestBody:
        content: { application/json: { schema: { $ref: '#/components/schemas/MemberChanges' } } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/Member' } } }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
    get:
      operationId: getMember
      tags: [Compatibility]
      summary: Get a member (staff, or that member)
      parameters: [{ $ref: '#/components/parameters/Id' }]
      responses:
        '200': { $ref: '#/components/responses/Member' }
        default: { $ref: '#/components/responses/Refused' }
    delete:
      operationId: eraseMember
      tags: [Members]
      summary: Erase a member (operators)
      parameters: [{ $ref: '#/components/parameters/Id' }]
      responses:
        '204': { description: Erased }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/members/confirm:
    post:
      operationId: confirmEmail
      tags: [Members]
      summary: Confirm an email address
      description: Ends the member's other links and other sessions, except that her first confirmation keeps her sessions if
        it gives the password that she already has. Confirming an address change requires her session or `currentPassword`.
        Confirming a sign-up without her session sets the password to `password`, or clears it and sends a reset email if
        none is given.
      security: [{}, { bearer: [] }]
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Confirmation' } } } }
      responses:
        '204': { description: Confirmed }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/members/forgot:
    post:
      operationId: requestPasswordReset
      tags: [Members]
      summary: Request a password reset
      security: []
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Forgotten' } } } }
      responses:
        '202': { description: A reset email is sent if an account has this address. }
        default: { $ref: '#/components/responses/Refused' }
  /api/members/reset:
    post:
      operationId: resetPassword
      tags: [Members]
      summary: Choose a new password
      description: Ends all sessions.
      security: []
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/MailedToken' } } } }
      responses:
        '204': { description: Changed }
        default: { $ref: '#/components/responses/Refused' }
  /api/sessions:
    post:
      operationId: signIn
      tags: [Members]
      summary: Sign in
      security: []
      requestBody:
        content:
          application/json:
            schema: { $ref: '#/components/schemas/Credentials' }
            example: { email: minji@mail.example, password: long enough }
      responses:
        '201':
          description: A new session. The oldest ends if there are more than 20.
          content: { application/json: { schema: { $ref: '#/components/schemas/Session' } } }
        default: { $ref: '#/components/responses/Refused' }
  /api/sessions/current:
    delete:
      operationId: signOut
      tags: [Members]
      summary: Sign out
      responses:
        '204': { description: The session has ended. }
        default: { $ref: '#/components/responses/Refused' }

  /api/members/me:
    get:
      operationId: getMe
      tags: [Me]
      summary: Get my account
      responses:
        '200': { $ref: '#/components/responses/Member' }
        default: { $ref: '#/components/responses/Refused' }
    patch:
      operationId: updateMe
      tags: [Me]
      summary: Change my name, phone number, language, time zone or reminders
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Profile' } } } }
      responses:
        '200': { $ref: '#/components/responses/Member' }
        default: { $ref: '#/components/responses/Refused' }
    delete:
      operationId: eraseMe
      tags: [Me]
      summary: Delete my account
      description: Cancels upcoming bookings without sending emails and erases the member's personal data. The last
        operator cannot be deleted.
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Password' } } } }
      responses:
        '204': { description: Erased }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/members/me/email:
    put:
      operationId: changeEmail
      tags: [Me]
      summary: Change my email address
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Credentials' } } } }
      responses:
        '202':
          description: >-
            The change takes effect once the new address is confirmed. Earlier change links are revoked. If the current address is
            unconfirmed, its confirmation links are revoked too, and new ones go to the new address.
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/members/me/password:
    put:
      operationId: changePassword
      tags: [Me]
      summary: Change my password
      description: Ends my other sessions.
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/PasswordChange' } } } }
      responses:
        '204': { description: Changed }
        default: { $ref: '#/components/responses/Refused' }
  /api/members/me/mails:
    get:
      operationId: listMyEmails
      tags: [Me]
      summary: List my emails
      description: Returns the latest emails, oldest first. `next` leads to the ones before them.
      parameters:
        - { $ref: '#/components/parameters/Cursor' }
        - { name: limit, in: query, description: 'Without it, a page has up to 5,000 emails',
            schema: { type: integer, minimum: 1, maximum: 200 } }
      responses:
        '200': { $ref: '#/components/responses/Mails' }
        default: { $ref: '#/components/responses/Refused' }

  /api/studio:
    get:
      operationId: getStudio
      tags: [Studio]
      summary: Get the studio
      security: []
      responses:
        '200': { $ref: '#/components/responses/Studio' }
        default: { $ref: '#/components/responses/Refused' }
    patch:
      operationId: updateStudio
      tags: [Studio]
      summary: Update the studio (operators)
      description: A missing field stays as it is, and null resets it to its default. An object or array is replaced as a
        whole. To change one language of `names`, `intro` or `address`, or one of the `closures`, send the others too.
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/StudioChange' } } } }
      responses:
        '200': { $ref: '#/components/responses/Studio' }
        default: { $ref: '#/components/responses/Refused' }
  /api/resources:
    get:
      operationId: listResources
      tags: [Studio]
      summary: List resources
      security: [{}, { bearer: [] }]
      parameters:
        - { name: archived, in: query, description: List archived resources instead (staff), schema: { type: boolean } }
        - { $ref: '#/components/parameters/Cursor' }
        - { $ref: '#/components/parameters/Limit' }
      responses:
        '200': { $ref: '#/components/responses/Resources' }
        default: { $ref: '#/components/responses/Refused' }
    post:
      operationId: createResource
      tags: [Studio]
      summary: Add a resource (operators)
      parameters:
        - { $ref: '#/components/parameters/IdempotencyKey' }
      requestBody:
        content:
          application/json:
            schema: { $ref: '#/components/schemas/ResourceForm' }
            example: { names: { en: Small room, ko: 작은 방 }, hours: { mon: '07:00-13:00, 14:00-22:00' }, lengths: [50] }
      responses:
        '201': { $ref: '#/components/responses/Resource' }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/resources/{id}:
    parameters: [{ $ref: '#/components/parameters/ResourceId' }]
    get:
      operationId: getResource
      tags: [Studio]
      summary: Get a resource
      security: []
      responses:
        '200': { $ref: '#/components/responses/Resource' }
        default: { $ref: '#/components/responses/Refused' }
    patch:
      operationId: updateResource
      tags: [Studio]
      summary: Update a resource (operators)
      description: |
        A missing field stays as it is, and null resets it to its default. An object or array is replaced as a whole:
        `hours`, `names`, `section`, `descriptions`, `locations`, `closures` and `lengths`. To change one day's hours,
        get the resource and send all of its days, because an omitted day is closed.

        No booking is moved or cancelled. When a class's hours change, its cancelled dates follow, and its new sessions
        hold seats for the bookings at the old times.
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/ResourceChange' } } } }
      responses:
        '200': { $ref: '#/components/responses/Resource' }
        default: { $ref: '#/components/responses/Refused' }
    delete:
      operationId: archiveResource
      tags: [Studio]
      summary: Archive a resource (operators)
      description: Prevents new bookings. Existing bookings are not affected.
      responses:
        '204': { description: Archived }
        default: { $ref: '#/components/responses/Refused' }
  /api/resources/{id}/slots:
    get:
      operationId: listSlots
      tags: [Studio]
      summary: List available times
      security: [{}, { bearer: [] }]
      parameters:
        - { $ref: '#/components/parameters/ResourceId' }
        - { name: from, in: query, description: 'A date or timestamp. Defaults to now.', schema: { type: string } }
        - { name: to, in: query, description: 'A date (inclusive) or timestamp. Defaults to a week after `from`.', schema: { type: string } }
        - { name: minutes, in: query, description: Defaults to the shortest length, schema: { type: integer } }
        - name: forBooking
          in: query
          description: |
            List the times to which this booking can move (its member, or staff). `minutes` then defaults to its length.
            In a course, the dates that the member already has are left out.
          schema: { type: string, format: uuid }
      responses:
        '200': { $ref: '#/components/responses/Slots' }
        default: { $ref: '#/components/responses/Refused' }

  /api/bookings:
    post:
      operationId: createBooking
      tags: [Bookings]
      summary: Book a time
      parameters:
        - { $ref: '#/components/parameters/IdempotencyKey' }
      requestBody:
        content:
          application/json:
            schema: { $ref: '#/components/schemas/BookingForm' }
            example: { resourceId: 00000000-0000-4000-8000-000000000001,
              start: '2027-01-04T10:00:00Z', end: '2027-01-04T11:00:00Z', note: I bring my own mat. }
      responses:
        '201': { $ref: '#/components/responses/Booking' }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
    get:
      operationId: listBookings
      tags: [Bookings]
      summary: List bookings; members see their own
      parameters:
        - { name: status, in: query, schema: { $ref: '#/components/schemas/BookingStatus' } }
        - { name: resourceId, in: query, schema: { type: string, format: uuid } }
        - { name: memberId, in: query, schema: { type: string, format: uuid } }
        - { name: from, in: query, description: Only bookings that end after this time, schema: { type: string, format: date-time } }
        - { name: to, in: query, description: Only bookings that start before this time, schema: { type: string, format: date-time } }
        - { $ref: '#/components/parameters/Cursor' }
        - { $ref: '#/components/parameters/Limit' }
      responses:
        '200': { $ref: '#/components/responses/Bookings' }
        default: { $ref: '#/components/responses/Refused' }
  /api/bookings/{id}:
    get:
      operationId: getBooking
      tags: [Bookings]
      summary: Get a booking
      parameters: [{ $ref: '#/components/parameters/Id' }, { $ref: '#/components/parameters/IfMatch' }]
      responses:
        '200': { $ref: '#/components/responses/Booking' }
        '304': { description: 'Never sent, because a booking can change and keep its `ETag`.' }
        default: { $ref: '#/components/responses/Refused' }
  /api/bookings/{id}/reschedule:
    post:
      operationId: rescheduleBooking
      tags: [Bookings]
      summary: Reschedule a booking
      description: >-
        The body can be a slot as it was listed, whose `free` is ignored.
        Operators can change the end of a running booking by keeping its start. Refused with `wrong-state` if the
        member was marked present.
      parameters: [{ $ref: '#/components/parameters/Id' }, { $ref: '#/components/parameters/IfMatch' }]
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Slot' } } } }
      responses:
        '200': { $ref: '#/components/responses/Booking' }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/bookings/{id}/cancel:
    post:
      operationId: cancelBooking
      tags: [Bookings]
      summary: Cancel a booking
      description: Refused with `wrong-state` if the member was marked present.
      parameters: [{ $ref: '#/components/parameters/Id' }, { $ref: '#/components/parameters/IfMatch' }]
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Reason' } } } }
      responses:
        '200': { $ref: '#/components/responses/Booking' }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/bookings/{id}/approve:
    post:
      operationId: approveBooking
      tags: [Bookings]
      summary: Approve a booking (operators, front desk)
      description: A date of a weekly request decides all its dates.
      parameters: [{ $ref: '#/components/parameters/Id' }, { $ref: '#/components/parameters/IfMatch' }]
      responses:
        '200': { $ref: '#/components/responses/Booking' }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/bookings/{id}/reject:
    post:
      operationId: rejectBooking
      tags: [Bookings]
      summary: Reject a booking (operators, front desk)
      description: A date of a weekly request decides all its dates.
      parameters: [{ $ref: '#/components/parameters/Id' }, { $ref: '#/components/parameters/IfMatch' }]
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Reason' } } } }
      responses:
        '200': { $ref: '#/components/responses/Booking' }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/bookings/{id}/mails:
    get:
      operationId: listBookingEmails
      tags: [Bookings]
      summary: List a booking's emails
      parameters: [{ $ref: '#/components/parameters/Id' }]
      responses:
        '200': { $ref: '#/components/responses/Mails' }
        default: { $ref: '#/components/responses/Refused' }

  /api/outbox:
    get:
      operationId: listEmails
      tags: [Outbox]
      summary: List emails, newest first (staff)
      parameters:
        - { name: state, in: query, schema: { $ref: '#/components/schemas/MailState' } }
        - { name: kind, in: query, schema: { type: string } }
        - { name: recipient, in: query, schema: { type: string } }
        - { name: reference, in: query, schema: { type: string, format: uuid } }
        - { name: referenceText, in: query, description: An application's own reference, schema: { type: string } }
        - { name: since, in: query, schema: { type: string, format: date-time } }
        - { $ref: '#/components/parameters/Cursor' }
        - { $ref: '#/components/parameters/Limit' }
      responses:
        '200': { $ref: '#/components/responses/Outbox' }
        default: { $ref: '#/components/responses/Refused' }
  /api/outbox/stats:
    get:
      operationId: getOutboxStats
      tags: [Outbox]
      summary: Get queue counts and mail server status (staff)
      responses:
        '200': { $ref: '#/components/responses/Stats' }
        default: { $ref: '#/components/responses/Refused' }
  /api/outbox/pause:
    post:
      operationId: pauseOutbox
      tags: [Outbox]
      summary: Pause all sending (operators)
      responses:
        '200': { $ref: '#/components/responses/Stats' }
        default: { $ref: '#/components/responses/Refused' }
  /api/outbox/resume:
    post:
      operationId: resumeOutbox
      tags: [Outbox]
      summary: Resume sending and retry an unreachable mail server now (operators)
      responses:
        '200': { $ref: '#/components/responses/Stats' }
        default: { $ref: '#/components/responses/Refused' }
  /api/outbox/requeue:
    post:
      operationId: requeueEmails
      x-filters: [id, ids, kind, recipient, subject, reference, referenceText, reasonCode, since, before, deadBefore, upTo, limit]
      tags: [Outbox]
      summary: Requeue dead emails (operators)
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/DeadMails' } } } }
      responses:
        '200':
          description: '`skipped` counts emails that are expired, superseded or suppressed.'
          content: { application/json: { schema: { $ref: '#/components/schemas/Requeued' } } }
        default: { $ref: '#/components/responses/Refused' }
  /api/outbox/discard-queued:
    post:
      operationId: discardQueuedEmails
      x-filters: [id, ids, kind, recipient, subject, reference, referenceText, reasonCode, since, before, deadBefore, upTo, limit]
      tags: [Outbox]
      summary: Discard queued emails (operators)
      description: >-
        Count them with `dryRun`, then repeat the request with the `upTo` and `matched` of that answer instead. If more
        emails match by then, the answer is 409 and nothing is discarded. Emails that are dead, in flight or enqueued after
        the count are left. An unknown field is refused.
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/QueuedMails' } } } }
      responses:
        '200':
          description: '`discarded` is 0 in a dry run.'
          content: { application/json: { schema: { $ref: '#/components/schemas/DiscardedQueue' } } }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/outbox/{id}:
    get:
      operationId: getEmail
      tags: [Outbox]
      summary: Get an email and its delivery attempts (staff)
      parameters: [{ $ref: '#/components/parameters/Id' }]
      responses:
        '200': { $ref: '#/components/responses/Mail' }
        default: { $ref: '#/components/responses/Refused' }
  /api/outbox/{id}/preview:
    get:
      operationId: previewEmail
      tags: [Outbox]
      summary: Preview a queued email (staff)
      description: Only operators can preview an email that an application enqueued, because its links cannot be masked.
      parameters:
        - { $ref: '#/components/parameters/Id' }
        - { name: part, in: query, schema: { enum: [html, text, calendar, source], default: html } }
      responses:
        '200':
          description: The email with its tokens masked
          content: { text/html: { schema: { type: string } }, text/plain: { schema: { type: string } } }
        default: { $ref: '#/components/responses/Refused' }
  /api/outbox/{id}/requeue:
    post:
      operationId: requeueEmail
      tags: [Outbox]
      summary: Requeue a dead email (operators)
      parameters: [{ $ref: '#/components/parameters/Id' }]
      responses:
        '200': { $ref: '#/components/responses/Mail' }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/outbox/{id}/resend:
    post:
      operationId: resendEmail
      tags: [Outbox]
      summary: Queue a copy of a dead email, or of a finished one whose contents are kept (operators)
      description: >-
        Returns the copy. Each call queues one. A booking email goes to its member's current address, and is refused if the booking
        has changed since. The `detail` of a 409 says why there is no copy.
      parameters: [{ $ref: '#/components/parameters/Id' }]
      responses:
        '201': { $ref: '#/components/responses/Mail' }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/outbox/{id}/discard:
    post:
      operationId: discardEmail
      tags: [Outbox]
      summary: Discard an email that is not being sent (operators)
      parameters: [{ $ref: '#/components/parameters/Id' }]
      responses:
        '200': { $ref: '#/components/responses/Mail' }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/suppressions:
    get:
      operationId: listSuppressions
      tags: [Outbox]
      summary: List suppressed addresses (staff)
      parameters: [{ $ref: '#/components/parameters/Cursor' }, { $ref: '#/components/parameters/Limit' }]
      responses:
        '200': { $ref: '#/components/responses/Suppressions' }
        default: { $ref: '#/components/responses/Refused' }
  /api/suppressions/{address}:
    delete:
      operationId: liftSuppression
      tags: [Outbox]
      summary: Remove an address from the suppression list (operators)
      parameters: [{ name: address, in: path, required: true, schema: { type: string } }]
      responses:
        '204': { description: Removed }
        default: { $ref: '#/components/responses/Refused' }

  /webhooks/{provider}:
    post:
      operationId: receiveWebhook
      tags: [Outbox]
      summary: Receive a provider's delivery events
      description: >-
        The provider signs the request, or sends the webhook secret as a Basic password. The limit is 1 MiB. If its JSON is broken, the events before
        the error are stored, and the answer is 400. If the events cannot be stored
        now, the answer is 503. For Brevo it is 429, because Brevo drops an event after a 503.
      security: []
      parameters: [{ name: provider, in: path, required: true, schema: { type: string, enum: [ses, resend, postmark, sendgrid, brevo, mailgun, mailjet] } }]
      responses:
        '200': { description: 'Stored, or ignored because it is a repeat or concerns no email of ours' }
        default: { $ref: '#/components/responses/Refused' }

  /api/members/me/confirmation:
    post:
      operationId: resendConfirmation
      tags: [Compatibility]
      summary: Resend my confirmation email
      responses:
        '202': { description: The email is sent unless the address is already confirmed. }
        default: { $ref: '#/components/responses/Refused' }
  /api/resources/{id}/availability:
    get:
      operationId: getAvailability
      tags: [Compatibility]
      summary: List the booked times of a resource
      security: []
      parameters:
        - { $ref: '#/components/parameters/ResourceId' }
        - { name: from, in: query, required: true, schema: { $ref: '#/components/schemas/Time' } }
        - { name: to, in: query, required: true, description: At most 31 days later, schema: { $ref: '#/components/schemas/Time' } }
      responses:
        '200': { description: OK, content: { application/json: { schema: { $ref: '#/components/schemas/Availability' } } } }
        default: { $ref: '#/components/responses/Refused' }
  /api/outbox/discard:
    post:
      operationId: discardEmails
      x-filters: [id, ids, kind, recipient, subject, reference, referenceText, reasonCode, since, before, deadBefore, upTo, limit]
      tags: [Compatibility]
      summary: Discard dead emails (operators)
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/DeadMails' } } } }
      responses:
        '200': { description: OK, content: { application/json: { schema: { $ref: '#/components/schemas/Discarded' } } } }
        default: { $ref: '#/components/responses/Refused' }
  /api/members/{id}/invite:
    post:
      operationId: inviteMember
      tags: [Running a studio]
      summary: Invite a member who has no password (operators, front desk)
      parameters:
        - { $ref: '#/components/parameters/Id' }
      responses:
        '202':
          description: Queued
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/members/import:
    post:
      operationId: importMembers
      tags: [Running a studio]
      summary: Import members (operators, front desk)
      description: All or nothing, up to 50,000 rows and 10 MB. Errors name the line and column. A file with visits is
        refused if an unknown column could be their expiry date, and one with an ambiguous date unless you pass `dateOrder`.
        Doubtful passes are reported as warnings, and `skippedColumns` names every column that was not imported. No saved name,
        phone number or language is replaced. UTF-8, UTF-16 with a byte order mark, and most Korean files are recognised. Any other
        file is read in the `charset` of `Content-Type`, and is refused without one. A recognised file is refused if it is also valid,
        as a different text, in a multi-byte `charset`.
      parameters:
        - { name: dateOrder, in: query, description: For dates such as 03/04/2027, schema: { type: string, enum: [DAY_FIRST, MONTH_FIRST, YEAR_FIRST] } }
        - { name: dryRun, in: query, schema: { type: boolean } }
        - { name: invite, in: query, schema: { type: boolean } }
      requestBody:
        content: { text/csv: { schema: { type: string } } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/Imported' } } }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/members/export:
    get:
      operationId: exportMembers
      tags: [Running a studio]
      summary: Export members (staff)
      description: One row for each member, with their remaining visits. The import reads it. Rows are in order of name, or of
        address if there is a filter.
      parameters:
        - { name: query, in: query, description: 'Part of a name, address or phone number; a full address matches only its owner', schema: { type: string } }
        - { name: email, in: query, description: 'A full address, in any case. Anything else, even an empty value, matches nobody', schema: { type: string } }
      responses:
        '200':
          description: OK
          content: { text/csv: { schema: { type: string } } }
        default: { $ref: '#/components/responses/Refused' }
  /api/bookings/export:
    get:
      operationId: exportBookings
      tags: [Running a studio]
      summary: Export bookings (staff)
      description: Takes the filters of the list, so it includes bookings that only overlap the period. An invalid id matches
        nothing. An empty id or an unknown status is not applied, and is named in `Bookpost-Ignored-Parameters`.
      parameters:
        - { name: status, in: query, schema: { $ref: '#/components/schemas/BookingStatus' } }
        - { name: resourceId, in: query, schema: { type: string, format: uuid } }
        - { name: memberId, in: query, schema: { type: string, format: uuid } }
        - { name: from, in: query, schema: { $ref: '#/components/schemas/Time' } }
        - { name: to, in: query, schema: { $ref: '#/components/schemas/Time' } }
      responses:
        '200':
          description: OK
          content: { text/csv: { schema: { type: string } } }
        default: { $ref: '#/components/responses/Refused' }
  /api/staff:
    get:
      operationId: listStaff
      tags: [Running a studio]
      summary: List staff (operators)
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { type: object, required: [items], properties: {
            items: { type: array, items: { $ref: '#/components/schemas/Member' } } } } } }
        default: { $ref: '#/components/responses/Refused' }
    post:
      operationId: assignRole
      tags: [Running a studio]
      summary: Grant or remove a role (operators)
      description: A new or unconfirmed address, or a member without a password, gets an invitation to choose one.
      requestBody:
        content: { application/json: { schema: { $ref: '#/components/schemas/RoleAssignment' } } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/Member' } } }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/waitlist:
    post:
      operationId: joinWaitlist
      tags: [Running a studio]
      summary: Join the waitlist of a full time
      description: Joining again returns the same entry.
      requestBody:
        content: { application/json: { schema: { $ref: '#/components/schemas/NewWaitlistEntry' } } }
      responses:
        '201':
          description: Created
          content: { application/json: { schema: { $ref: '#/components/schemas/WaitlistEntry' } } }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
    get:
      operationId: listWaitlist
      tags: [Running a studio]
      summary: List waitlist entries (members see their own)
      parameters:
        - { name: resourceId, in: query, schema: { $ref: '#/components/schemas/Id' } }
        - { name: memberId, in: query, schema: { $ref: '#/components/schemas/Id' } }
        - { $ref: '#/components/parameters/Cursor' }
        - { name: limit, in: query, description: 'Without it, a page has up to 5,000 entries',
            schema: { type: integer, minimum: 1, maximum: 200 } }
      responses:
        '200':
          description: Sorted by start and position
          content: { application/json: { schema: { type: object, required: [items, next], properties: {
            next: { $ref: '#/components/schemas/Next' },
            items: { type: array, items: { $ref: '#/components/schemas/WaitlistEntry' } } } } } }
        default: { $ref: '#/components/responses/Refused' }
  /api/waitlist/{id}:
    delete:
      operationId: leaveWaitlist
      tags: [Running a studio]
      summary: Leave a waitlist
      parameters:
        - { $ref: '#/components/parameters/Id' }
      responses:
        '204':
          description: Done
        default: { $ref: '#/components/responses/Refused' }
  /api/bookings/{id}/accept:
    post:
      operationId: acceptOffer
      tags: [Running a studio]
      summary: Accept a seat offered from the waitlist
      description: Cancel the booking to decline.
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Acceptance' } } } }
      parameters:
        - { $ref: '#/components/parameters/Id' }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/Booking' } } }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/series:
    post:
      operationId: createSeries
      tags: [Running a studio]
      summary: Book the same time for 1 to 52 weeks
      description: Answers 409 with `conflicts` if a date is unavailable and not skipped, or if all are.
      requestBody:
        content: { application/json: { schema: { $ref: '#/components/schemas/NewSeries' } } }
      responses:
        '201':
          description: Created
          content: { application/json: { schema: { $ref: '#/components/schemas/Series' } } }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/bookings/{id}/cancel-following:
    post:
      operationId: cancelFollowing
      x-filters: [from, to, until, weeks, status, limit]
      tags: [Running a studio]
      summary: Cancel this date of a series or course and all later ones
      parameters:
        - { $ref: '#/components/parameters/Id' }
      requestBody:
        content: { application/json: { schema: { $ref: '#/components/schemas/Reason' } } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { type: object, required: [items], properties: {
            items: { type: array, items: { $ref: '#/components/schemas/Booking' } } } } } }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/bookings/{id}/attendance:
    put:
      operationId: markAttendance
      tags: [Running a studio]
      summary: Record attendance (operators, front desk)
      description: An empty object clears it. Once a booking has begun, staff can give the seat of a no-show to someone
        else. Changing that no-show is then refused with `slot-taken` while the time is full.
      parameters:
        - { $ref: '#/components/parameters/Id' }
      requestBody:
        content: { application/json: { schema: { $ref: '#/components/schemas/AttendanceMark' } } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/Booking' } } }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/bookings/{id}/waive:
    post:
      operationId: excuseBooking
      tags: [Running a studio]
      summary: Excuse a no-show or late cancellation (operators, front desk)
      description: Returns the visit to its pass. This cannot be undone.
      parameters:
        - { $ref: '#/components/parameters/Id' }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/Booking' } } }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/members/{id}/passes:
    get:
      operationId: listPasses
      tags: [Running a studio]
      summary: List passes (staff, or that member)
      parameters:
        - { $ref: '#/components/parameters/Id' }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { type: object, required: [items], properties: {
            items: { type: array, items: { $ref: '#/components/schemas/Pass' } } } } } }
        default: { $ref: '#/components/responses/Refused' }
    post:
      operationId: issuePass
      tags: [Running a studio]
      summary: Issue a pass (operators, front desk)
      description: Both dates are inclusive. Without resourceIds it covers all resources.
      parameters:
        - { $ref: '#/components/parameters/IdempotencyKey' }
        - { $ref: '#/components/parameters/Id' }
      requestBody:
        content: { application/json: { schema: { $ref: '#/components/schemas/NewPass' } } }
      responses:
        '201':
          description: Created
          content: { application/json: { schema: { $ref: '#/components/schemas/Pass' } } }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/members/{id}/passes/{passId}:
    patch:
      operationId: updatePass
      tags: [Running a studio]
      summary: Edit or extend a pass (operators, front desk)
      description: >-
        Missing fields stay as they are, and null removes a date. `visits` is the total, and cannot be less than the
        visits already used. `resourceIds` replaces the list, and an empty list or null covers all resources. Bookings
        already charged to the pass stay. A revoked pass cannot be edited.
      parameters:
        - { $ref: '#/components/parameters/Id' }
        - { name: passId, in: path, required: true, schema: { type: string } }
      requestBody:
        content: { application/json: { schema: { $ref: '#/components/schemas/PassChange' } } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/Pass' } } }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
    delete:
      operationId: revokePass
      tags: [Running a studio]
      summary: Revoke a pass (operators, front desk)
      parameters:
        - { $ref: '#/components/parameters/Id' }
        - { name: passId, in: path, required: true, schema: { type: string } }
      responses:
        '204':
          description: Done
        default: { $ref: '#/components/responses/Refused' }
  /api/timetable:
    get:
      operationId: getTimetable
      tags: [Running a studio]
      summary: List seven days of classes
      security: []
      parameters:
        - { name: from, in: query, schema: { type: string, format: date } }
        - { name: includeCancelled, in: query, description: Also list cancelled and closed classes, schema: { type: boolean } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { type: object, required: [items], properties: {
            items: { type: array, items: { $ref: '#/components/schemas/Lesson' } } } } } }
        default: { $ref: '#/components/responses/Refused' }
  /api/resources/{id}/substitute:
    put:
      operationId: setSubstitute
      tags: [Running a studio]
      summary: Set the teacher of one date (operators, front desk)
      description: Omit the teacher to restore the regular one.
      parameters:
        - { $ref: '#/components/parameters/Id' }
      requestBody:
        content: { application/json: { schema: { $ref: '#/components/schemas/Substitute' } } }
      responses:
        '204':
          description: Done
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/resources/{id}/cancel:
    post:
      operationId: cancelClass
      x-filters: [start, end, from, to, date, memberId, bookingId, status, limit]
      tags: [Running a studio]
      summary: Cancel a class or any other period (operators, front desk)
      description: Closes the period to new bookings, cancels the bookings that overlap it and have not ended, ends its
        waitlists and emails the members. Repeating it changes nothing. Other resources with the same teacher stay open.
      parameters:
        - { $ref: '#/components/parameters/Id' }
      requestBody:
        content: { application/json: { schema: { $ref: '#/components/schemas/ClassCancellation' } } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/CancelledClass' } } }
        default: { $ref: '#/components/responses/Refused' }
  /api/calls:
    get:
      operationId: listCalls
      tags: [Running a studio]
      summary: List the members whom no email has told about a change (staff)
      description: There is no cursor, because the list changes while you work through it. Mark members as told, and ask again.
      parameters:
        - { name: resourceId, in: query, description: Only members who missed a change to this resource, schema: { $ref: '#/components/schemas/Id' } }
        - { $ref: '#/components/parameters/Limit' }
      responses:
        '200':
          description: The member with the next session comes first
          content: { application/json: { schema: { $ref: '#/components/schemas/CallList' } } }
        default: { $ref: '#/components/responses/Refused' }
  /api/calls/{id}/told:
    post:
      operationId: markAsTold
      tags: [Running a studio]
      summary: Mark a member on the call list as told (operators, front desk)
      description: Changes that were made after the list was read stay on it. Repeating the request changes nothing.
      parameters:
        - { name: id, in: path, required: true, description: The member's id, schema: { $ref: '#/components/schemas/Id' } }
      requestBody:
        content: { application/json: { schema: { $ref: '#/components/schemas/Told' } } }
      responses:
        '204':
          description: Done
        default: { $ref: '#/components/responses/Refused' }
  /api/notifications:
    get:
      operationId: getNotifications
      tags: [Running a studio]
      summary: Get your notification topics (staff)
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/Topics' } } }
        default: { $ref: '#/components/responses/Refused' }
    put:
      operationId: setNotifications
      tags: [Running a studio]
      summary: Set your notification topics (staff)
      requestBody:
        content: { application/json: { schema: { $ref: '#/components/schemas/Topics' } } }
      responses:
        '204':
          description: Done
        default: { $ref: '#/components/responses/Refused' }
  /api/feeds:
    get:
      operationId: listFeeds
      tags: [Running a studio]
      summary: List your calendar feeds
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { type: object, required: [items], properties: {
            items: { type: array, items: { $ref: '#/components/schemas/Feed' } } } } } }
        default: { $ref: '#/components/responses/Refused' }
    post:
      operationId: createFeed
      tags: [Running a studio]
      summary: Create a calendar feed
      description: The URL is returned only once and replaces your previous one. Teacher and studio feeds are for staff.
      requestBody:
        content: { application/json: { schema: { $ref: '#/components/schemas/NewFeed' } } }
      responses:
        '201':
          description: Created
          content: { application/json: { schema: { $ref: '#/components/schemas/Feed' } } }
        default: { $ref: '#/components/responses/Refused' }
  /api/feeds/{id}:
    delete:
      operationId: revokeFeed
      tags: [Running a studio]
      summary: Revoke a calendar feed
      parameters:
        - { $ref: '#/components/parameters/Id' }
      responses:
        '204':
          description: Done
        default: { $ref: '#/components/responses/Refused' }
  /api/reports/{month}:
    get:
      operationId: getMonthlyReport
      tags: [Running a studio]
      summary: Get the figures of a month, such as 2027-03 (staff)
      description: Occupancy is a percentage.
      parameters:
        - { name: month, in: path, required: true, schema: { type: string } }
      responses:
        '200':
          description: OK
          content: { application/json: { schema: { $ref: '#/components/schemas/MonthlyReport' } } }
        default: { $ref: '#/components/responses/Refused' }

  /api/tokens:
    post:
      operationId: createToken
      tags: [Integrations]
      summary: Create an API token (operators, with a session)
      description: The token acts as you, limited to its role, and you are emailed about it. A studio can have 100.
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/NewApiToken' } } } }
      responses:
        '201':
          description: Only this response has `token`.
          content: { application/json: { schema: { $ref: '#/components/schemas/ApiToken' } } }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
    get:
      operationId: listTokens
      tags: [Integrations]
      summary: List all operators' API tokens (operators, with a session)
      responses:
        '200':
          description: Those that still work, oldest first
          content: { application/json: { schema: { type: object, required: [items], properties: {
            items: { type: array, items: { $ref: '#/components/schemas/ApiToken' } } } } } }
        default: { $ref: '#/components/responses/Refused' }
  /api/tokens/{id}:
    delete:
      operationId: revokeToken
      tags: [Integrations]
      summary: Revoke any API token (operators, with a session)
      parameters: [{ $ref: '#/components/parameters/Id' }]
      responses:
        '204': { description: Revoked }
        default: { $ref: '#/components/responses/Refused' }
  /api/events:
    get:
      operationId: listEvents
      tags: [Integrations]
      summary: Follow the changes to bookings (staff)
      description: To keep a copy, get a cursor with `cursor=latest`, list the bookings, and then reread what each event
        names. Events are kept for 30 days.
      parameters:
        - name: cursor
          in: query
          description: The last `next`. Without it, the feed starts at the oldest event. `latest` returns only the present `next`.
          schema: { type: string }
        - { $ref: '#/components/parameters/Limit' }
      responses:
        '200':
          description: Oldest first. `next` is never null, so stop when `items` is empty.
          content: { application/json: { schema: { type: object, required: [items, next], properties: {
            next: { type: string },
            items: { type: array, items: { $ref: '#/components/schemas/Event' } } } } } }
        '410':
          description: The cursor may have missed an event, after 30 days or a restore. Start again with `cursor=latest`.
          content: { application/problem+json: { schema: { $ref: '#/components/schemas/Problem' } } }
        default: { $ref: '#/components/responses/Refused' }

webhooks:
  event:
    post:
      operationId: receiveEvent
      tags: [Event webhook]
      summary: What Bookpost posts to BOOKPOST_EVENTS_WEBHOOK_URL
      description: One event for each request, in order and at least once, signed as Standard Webhooks specifies.
      security: []
      parameters:
        - { name: webhook-id, in: header, required: true, description: The event's id, schema: { type: string } }
        - { name: webhook-timestamp, in: header, required: true, description: This attempt's time in Unix seconds, schema: { type: string } }
        - { name: webhook-signature, in: header, required: true, schema: { type: string } }
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Event' } } } }
      responses:
        '200': { description: 'Any 2xx status within 15 seconds accepts the event. Anything else, including a redirect, is retried after a second, doubling to five minutes. A longer `Retry-After` is obeyed up to the same limit.' }

components:
  securitySchemes:
    bearer:
      type: http
      scheme: bearer
      description: The `token` of a session, or an API token. An API token cannot use `/api/tokens`, `/api/feeds` or
        `/api/notifications`, or write to `/api/staff`, `/api/members/me` or a staff account.

  parameters:
    Id: { name: id, in: path, required: true, schema: { type: string, format: uuid } }
    ResourceId:
      { name: id, in: path, required: true, schema: { type: string }, example: 00000000-0000-4000-8000-000000000001 }
    IfMatch: { name: If-Match, in: header, description: 'The `ETag` that the booking must still have, with or without `W/`', schema: { type: string } }
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      description: Repeating a request with the same key returns the same result. With another body, the status is 409.
      schema: { type: string }
    Cursor: { name: cursor, in: query, description: The `next` value from the previous page, schema: { type: string } }
    Limit: { name: limit, in: query, schema: { type: integer, minimum: 1, maximum: 200, default: 50 } }

  responses:
    Member: { description: OK, content: { application/json: { schema: { $ref: '#/components/schemas/Member' } } } }
    Studio: { description: OK, content: { application/json: { schema: { $ref: '#/components/schemas/Studio' } } } }
    Resource: { description: OK, content: { application/json: { schema: { $ref: '#/components/schemas/Resource' } } } }
    Booking: { description: OK, content: { application/json: { schema: { $ref: '#/components/schemas/Booking' } } } }
    Mail: { description: OK, content: { application/json: { schema: { $ref: '#/components/schemas/Mail' } } } }
    Stats: { description: OK, content: { application/json: { schema: { $ref: '#/components/schemas/Stats' } } } }
    Members:
      description: Sorted by email address
      content: { application/json: { schema: { type: object, required: [items, next], properties: {
        next: { $ref: '#/components/schemas/Next' },
        items: { type: array, items: { $ref: '#/components/schemas/Member' } } } } } }
    Resources:
      description: Oldest first
      content: { application/json: { schema: { type: object, required: [items, next], properties: {
        next: { $ref: '#/components/schemas/Next' },
        items: { type: array, items: { $ref: '#/components/schemas/Resource' } } } } } }
    Slots:
      description: Sorted by start time
      content: { application/json: { schema: { type: object, required: [items], properties: {
        items: { type: array, items: { $ref: '#/components/schemas/Slot' } } } } } }
    Bookings:
      description: Sorted by start time
      content: { application/json: { schema: { type: object, required: [items, next], properties: {
        next: { $ref: '#/components/schemas/Next' },
        items: { type: array, items: { $ref: '#/components/schemas/Booking' } } } } } }
    Mails:
      description: Oldest first
      content: { application/json: { schema: { type: object, required: [items], properties: {
        next: { $ref: '#/components/schemas/Next' },
        items: { type: array, items: { $ref: '#/components/schemas/Mail' } } } } } }
    Outbox:
      description: Newest first
      content: { application/json: { schema: { type: object, required: [items, next], properties: {
        next: { $ref: '#/components/schemas/Next' },
        items: { type: array, items: { $ref: '#/components/schemas/Mail' } } } } } }
    Suppressions:
      description: Sorted by email address
      content: { application/json: { schema: { type: object, required: [items, next], properties: {
        next: { $ref: '#/components/schemas/Next' },
        items: { type: array, items: { $ref: '#/components/schemas/Suppression' } } } } } }
    Conflict:
      description: The request conflicts with the current state. See `type` for the reason.
      content: { application/problem+json: { schema: { $ref: '#/components/schemas/Problem' } } }
    Refused:
      description: '400 invalid request, 401 not signed in, 403 forbidden, 404 not found, 412 precondition failed,
        413 too large, 415 not JSON, 429 rate limited, 500 internal error, 503 temporarily unavailable. 429 and 503
        include `Retry-After`. After 500 or 503, a write may or may not have been saved.'
      content:
        application/problem+json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Problem'
              - properties: { status: { enum: [400, 401, 403, 404, 412, 413, 415, 429, 500, 503] } }

  schemas:
    Problem:
      type: object
      required: [type, title, status, detail]
      properties:
        type:
          type: string
          description: |
            `urn:bookpost:problem:` followed by a code: invalid-request, unauthenticated, forbidden, email-unconfirmed,
            not-found, method-not-allowed, payload-too-large, unsupported-media-type, too-many-requests, unavailable,
            internal-error, precondition-failed, cursor-expired.
            Status 409 uses email-taken, slot-taken, outside-hours, off-grid, too-soon, too-far-ahead, too-many-bookings,
            wrong-state, idempotency-conflict, suppressed, pass-required, already-booked.
        title: { type: string }
        status: { type: integer }
        detail: { type: string, description: A human-readable explanation }
        errors:
          type: array
          items: { type: object, properties: { field: { type: string }, message: { type: string } } }
        alternatives:
          type: array
          items: { $ref: '#/components/schemas/Slot' }
          description: Up to five available times, nearest first
        conflicts: { type: array, items: { $ref: '#/components/schemas/SeriesConflict' } }
    Next: { type: [string, 'null'], description: The `cursor` for the next page; null on the last page }
    Id: { type: string, format: uuid }
    Time: { type: string, format: date-time }
    Email: { type: string, examples: [minji@mail.example] }
    NewPassword: { type: string, minLength: 10, maxLength: 128 }
    Locale:
      type: string
      enum: [en, ko]
      description: A region, as in `ko-KR`, is accepted and dropped. A member whom staff add without a language gets the caller's.
    TimeZone: { type: string, examples: [Asia/Seoul] }
    Text: { type: object, properties: { en: { type: string }, ko: { type: string } } }
    SignUp:
      type: object
      required: [name]
      properties:
        email: { $ref: '#/components/schemas/Email' }
        name: { type: string, maxLength: 100 }
        password: { $ref: '#/components/schemas/NewPassword' }
        phone: { type: string, maxLength: 100, description: Visible only to staff and the member }
        locale: { $ref: '#/components/schemas/Locale' }
        timeZone: { $ref: '#/components/schemas/TimeZone' }
        emailConfirmed: { $ref: '#/components/schemas/EmailConfirmed' }
    EmailConfirmed:
      type: boolean
      description: Operators and the front desk send true if they have verified the address. A new member then gets no invitation.
        An unconfirmed account loses its password, sessions and links, and its held booking goes ahead. Refused if false, with a
        password, without an address, and for a staff account.
    Credentials:
      type: object
      required: [email, password]
      properties: { email: { $ref: '#/components/schemas/Email' }, password: { type: string } }
    Forgotten: { type: object, required: [email], properties: { email: { $ref: '#/components/schemas/Email' } } }
    Password: { type: object, required: [password], properties: { password: { type: string } } }
    PasswordChange:
      type: object
      required: [password, newPassword]
      properties: { password: { type: string }, newPassword: { $ref: '#/components/schemas/NewPassword' } }
    Confirmation:
      type: object
      required: [token]
      properties:
        token: { type: string }
        password: { $ref: '#/components/schemas/NewPassword' }
        currentPassword: { type: string, description: Required to confirm an address change without the member's session }
    Override:
      type: boolean
      writeOnly: true
      description: Operators and the front desk only. Ignores the notice period and horizon, and allows a time that has already started.
    MemberAsked:
      type: boolean
      writeOnly: true
      description: Staff act at the member's request. Her rules, limits and emails apply, but an unconfirmed address causes
        no hold. Staff must give `memberId` where the body has that field. It cannot be combined with `override`.
    AllowOverlap:
      type: boolean
      writeOnly: true
      description: If false, a booking or move that overlaps another of the member's bookings is refused with `already-booked`.
        One that is called off does not count. A repeat with the same `Idempotency-Key` still gets its booking. Defaults to true.
    Acceptance: { type: object, properties: { memberAsked: { $ref: '#/components/schemas/MemberAsked' } } }
    CalledOff:
      type: object
      description: Why a pending or confirmed booking does not take place. It is absent if the booking does.
      required: [cause]
      properties:
        cause: { type: string, enum: [CLOSED, DROPPED], description: 'Its time is closed, or its class no longer meets then' }
        reason: { type: string, description: What staff entered for the closure }
    MailedToken:
      type: object
      required: [token]
      properties: { token: { type: string }, password: { $ref: '#/components/schemas/NewPassword' } }
    Profile:
      type: object
      properties:
        name: { type: string, maxLength: 100 }
        phone: { type: string, maxLength: 100, description: An empty string removes it }
        locale: { $ref: '#/components/schemas/Locale' }
        timeZone: { $ref: '#/components/schemas/TimeZone' }
        reminders: { type: boolean }
    Session:
      type: object
      required: [token, expiresAt, member]
      properties:
        token: { type: string }
        expiresAt: { $ref: '#/components/schemas/Time' }
        member: { $ref: '#/components/schemas/Member' }
    Member:
      type: object
      required: [id, email, name, locale, timeZone, role, emailConfirmed, reminders]
      properties:
        id: { $ref: '#/components/schemas/Id' }
        email: { $ref: '#/components/schemas/Email' }
        name: { type: string }
        phone: { type: string, description: 'For staff, and in `/api/members/me`' }
        locale: { $ref: '#/components/schemas/Locale' }
        timeZone: { $ref: '#/components/schemas/TimeZone' }
        role: { type: string, enum: [member, viewer, operator, front_desk] }
        emailConfirmed: { type: boolean }
        reminders: { type: boolean }
    Studio:
      type: object
      properties:
        names: { $ref: '#/components/schemas/Text' }
        intro: { $ref: '#/components/schemas/Text' }
        address: { $ref: '#/components/schemas/Text' }
        phone: { type: string }
        privacyUrl: { type: string }
        timeZone: { $ref: '#/components/schemas/TimeZone' }
        closures: { $ref: '#/components/schemas/Closures' }
    StudioChange:
      type: object
      description: A missing field stays as it is, and null resets it.
      properties:
        names: { anyOf: [{ $ref: '#/components/schemas/Studio/properties/names' }, { type: 'null' }] }
        intro: { anyOf: [{ $ref: '#/components/schemas/Studio/properties/intro' }, { type: 'null' }] }
        address: { anyOf: [{ $ref: '#/components/schemas/Studio/properties/address' }, { type: 'null' }] }
        phone: { anyOf: [{ $ref: '#/components/schemas/Studio/properties/phone' }, { type: 'null' }] }
        privacyUrl: { anyOf: [{ $ref: '#/components/schemas/Studio/properties/privacyUrl' }, { type: 'null' }] }
        timeZone: { anyOf: [{ $ref: '#/components/schemas/Studio/properties/timeZone' }, { type: 'null' }] }
        closures: { anyOf: [{ $ref: '#/components/schemas/Studio/properties/closures' }, { type: 'null' }] }
    Closures:
      type: array
      description: Closed dates or date-times in local time. Beyond 100 entries, those that have ended are dropped.
      items:
        type: object
        required: [from, to]
        properties: { from: { type: string, examples: ['2027-05-01'] }, to: { type: string }, reason: { type: string } }
    ResourceForm:
      type: object
      properties:
        id: { $ref: '#/components/schemas/Id', readOnly: true }
        name: { type: string, description: In the language of `Accept-Language` }
        names: { $ref: '#/components/schemas/Text' }
        section: { $ref: '#/components/schemas/Text', description: The heading under which it is listed }
        descriptions: { $ref: '#/components/schemas/Text' }
        locations: { $ref: '#/components/schemas/Text' }
        timeZone: { $ref: '#/components/schemas/TimeZone' }
        capacity: { type: integer, description: Maximum number of overlapping bookings }
        approval: { type: string, enum: [automatic, manual] }
        holdTime: { type: string, format: duration, description: How long a booking waits for approval }
        reminderLead: { type: string, format: duration, description: How long before the start to send a reminder; PT0S disables it }
        archived: { type: boolean }
        hours:
          description: |
            Opening hours by weekday. An omitted or empty day is closed. Without `hours`, or with null, the
            resource is always open. With `{}` it is never open.
            Formats such as `9am-6pm` are accepted and normalised to 24-hour times.
          # Nullable, because generated clients otherwise send {} when it is not set.
          type: [object, 'null']
          additionalProperties: { type: string }
          examples: [{ mon: '07:00-13:00, 14:00-22:00', fri: '22:00-02:00' }]
        firstDay:
          type: string
          format: date
          description: The first day on which a session can start, in `timeZone`. Without it, there is no limit.
        lastDay:
          type: string
          format: date
          description: |
            The last such day, which must not be before `firstDay`. A time that starts outside these days gets
            `outside-hours`, a series ends here, and a class's bookings outside them are `calledOff`. After this day,
            only staff find the resource in the list.
        course:
          type: boolean
          description: |
            Whether members book this class as a whole; false by default. A course needs `firstDay` and `lastDay`, and has at most
            12 open dates of each weekly time. Once its first date is within `horizonDays`, all its dates are.
        closures: { $ref: '#/components/schemas/Closures' }
        lengths: { type: array, items: { type: integer }, description: Allowed lengths in minutes; empty allows any length }
        everyMinutes: { type: integer, description: 'Interval between start times, counted from each opening time' }
        breakMinutes: { type: integer, description: Buffer after each booking }
        noticeHours: { type: integer, description: 'Minimum notice. Does not apply to operators.' }
        horizonDays: { type: integer, description: How far in advance bookings can be made }
        freeCancelHours: { type: integer, description: 'Free cancellation deadline. Later cancellations are recorded as late.' }
        maxPerMember: { type: integer, description: Maximum upcoming bookings per member; 0 means no limit }
        requiresPass: { type: boolean }
        teacher: { type: string }
        room: { type: string }
    Resource:
      allOf: [{ $ref: '#/components/schemas/ResourceForm' }]
      required: [id, name, timeZone, capacity, approval, lengths]
    ResourceChange:
      type: object
      description: A missing field stays as it is, and null resets it.
      properties:
        id: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/id' }, { type: 'null' }] }
        name: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/name' }, { type: 'null' }] }
        names: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/names' }, { type: 'null' }] }
        section: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/section' }, { type: 'null' }] }
        descriptions: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/descriptions' }, { type: 'null' }] }
        locations: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/locations' }, { type: 'null' }] }
        timeZone: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/timeZone' }, { type: 'null' }] }
        capacity: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/capacity' }, { type: 'null' }] }
        approval: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/approval' }, { type: 'null' }] }
        holdTime: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/holdTime' }, { type: 'null' }] }
        reminderLead: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/reminderLead' }, { type: 'null' }] }
        archived: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/archived' }, { type: 'null' }] }
        hours: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/hours' }, { type: 'null' }] }
        firstDay: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/firstDay' }, { type: 'null' }] }
        lastDay: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/lastDay' }, { type: 'null' }] }
        course: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/course' }, { type: 'null' }] }
        closures: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/closures' }, { type: 'null' }] }
        lengths: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/lengths' }, { type: 'null' }] }
        everyMinutes: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/everyMinutes' }, { type: 'null' }] }
        breakMinutes: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/breakMinutes' }, { type: 'null' }] }
        noticeHours: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/noticeHours' }, { type: 'null' }] }
        horizonDays: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/horizonDays' }, { type: 'null' }] }
        freeCancelHours: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/freeCancelHours' }, { type: 'null' }] }
        maxPerMember: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/maxPerMember' }, { type: 'null' }] }
        requiresPass: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/requiresPass' }, { type: 'null' }] }
        teacher: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/teacher' }, { type: 'null' }] }
        room: { anyOf: [{ $ref: '#/components/schemas/ResourceForm/properties/room' }, { type: 'null' }] }
    Slot:
      type: object
      required: [start, end]
      properties:
        start: { $ref: '#/components/schemas/Time' }
        end: { $ref: '#/components/schemas/Time' }
        override: { $ref: '#/components/schemas/Override' }
        memberAsked: { $ref: '#/components/schemas/MemberAsked' }
        allowOverlap: { $ref: '#/components/schemas/AllowOverlap' }
        free: { type: integer, readOnly: true, description: Remaining capacity }
    BookingStatus: { type: string, enum: [PENDING, CONFIRMED, FAILED, CANCELLED] }
    Booking:
      allOf: [{ $ref: '#/components/schemas/BookingForm' }]
      required: [id, memberId, note, status, revision, statusFixedAt, createdAt]
    BookingForm:
      type: object
      required: [resourceId, start, end]
      properties:
        id: { $ref: '#/components/schemas/Id', readOnly: true }
        resourceId: { $ref: '#/components/schemas/Id' }
        memberId: { $ref: '#/components/schemas/Id', description: Operators and the front desk can book for others. }
        override: { $ref: '#/components/schemas/Override' }
        memberAsked: { $ref: '#/components/schemas/MemberAsked' }
        allowOverlap: { $ref: '#/components/schemas/AllowOverlap' }
        note: { type: string, maxLength: 2000 }
        start: { $ref: '#/components/schemas/Time' }
        end: { $ref: '#/components/schemas/Time' }
        status: { $ref: '#/components/schemas/BookingStatus', readOnly: true }
        failure: { type: string, enum: [REJECTED, HOLD_EXPIRED], readOnly: true }
        cancelledBy: { type: string, enum: [MEMBER, OPERATOR], readOnly: true }
        reason: { type: string, readOnly: true }
        holdUntil: { $ref: '#/components/schemas/Time', readOnly: true, description: When a pending booking expires }
        revision: { type: integer, readOnly: true, description: 'Increases with a new status or time, but not with attendance or `calledOff`' }
        statusFixedAt: { $ref: '#/components/schemas/Time', readOnly: true, description: When the status or time last changed }
        createdAt: { $ref: '#/components/schemas/Time', readOnly: true }
        seriesId: { $ref: '#/components/schemas/Id', readOnly: true }
        passId:
          $ref: '#/components/schemas/Id'
          description: The pass that pays. In a request, a pass that is not the member's, or that is needed and cannot pay, is refused
            with `pass-required`. The answer has none if the resource needs none, and another if her late cancellation of that seat pays.
        offered: { type: boolean, readOnly: true }
        attendance: { type: string, enum: [PRESENT, NO_SHOW], readOnly: true }
        movedLate: { type: boolean, readOnly: true }
        cancelledLate: { type: boolean, readOnly: true }
        waived: { type: boolean, readOnly: true }
        calledOff: { $ref: '#/components/schemas/CalledOff', readOnly: true }
        teacher: { type: string, readOnly: true, description: 'The substitute, or else the regular teacher' }
        freeCancelUntil: { $ref: '#/components/schemas/Time', readOnly: true,
          description: 'After this, cancelling or moving a confirmed booking is late. Absent once it is cancelled or has failed.' }
    Reason: { type: object, properties: {
      memberAsked: { type: boolean, description: Staff cancel for the member and the deadline applies },
      reason: { type: string, maxLength: 500 } } }
    MailState: { type: string, enum: [PENDING, SENDING, PUBLISHED, DEAD, SENT, WITHDRAWN, EXPIRED, DISCARDED] }
    MailReason:
      type: string
      enum: [REFUSED, NO_SUCH_ADDRESS, ATTEMPTS, GIVEN_UP, LOST, UNSENDABLE, SUPPRESSED, OPERATOR, TOO_OLD, ROLLED_BACK]
    Mail:
      type: object
      required: [id, kind, reference, state, attempts, enqueuedAt]
      properties:
        id: { $ref: '#/components/schemas/Id' }
        kind: { type: string, examples: [booking-confirmed] }
        reference: { $ref: '#/components/schemas/Id', description: The booking or member that the email is about }
        state: { $ref: '#/components/schemas/MailState' }
        attempts: { type: integer }
        enqueuedAt: { $ref: '#/components/schemas/Time' }
        dueAt: { $ref: '#/components/schemas/Time' }
        nextAttemptAt: { $ref: '#/components/schemas/Time' }
        finishedAt: { $ref: '#/components/schemas/Time' }
        bounce:
          type: object
          description: A report that came back after the mail server accepted the email. The state stays SENT.
          required: [type, at]
          properties:
            type: { enum: [hard, soft, complaint] }
            status: { type: string, examples: [5.1.1] }
            explanation: { type: string, description: "The bounce's own words, for staff only", examples: [550 5.1.1 User unknown] }
            at: { $ref: '#/components/schemas/Time' }
        deliveredAt: { $ref: '#/components/schemas/Time', description: When the provider reported the delivery. The state stays SENT. }
        recipient: { type: string, description: 'This and the following fields are visible to staff only' }
        provider: { type: string, examples: [ses], description: 'The provider that last had the email. It can be absent for SMTP without a fallback.' }
        providerId: { type: string, description: The provider's own id for the email }
        providerFailure: { type: string, description: Why the provider did not send an email that it had taken }
        locale: { $ref: '#/components/schemas/Locale' }
        referenceText: { type: string, description: The reference that an application gave when it enqueued the email }
        group: { type: string, description: Emails in the same group are sent in order. }
        uncertain: { type: boolean, description: The email may have been delivered more than once. }
        reasonCode: { $ref: '#/components/schemas/MailReason' }
        lastError: { type: string }
        payload: { description: Template data of an unfinished email with tokens masked; not included in lists }
        lastReplyCode: { type: integer }
        reply: { type: string }
        log:
          type: array
          description: The latest ten attempts
          items:
            type: object
            properties: { at: { $ref: '#/components/schemas/Time' }, code: { type: integer }, text: { type: string } }
    DeadMails:
      type: object
      description: Either `all`, or a filter
      properties:
        all: { type: boolean }
        kind: { type: string }
        reasonCode: { anyOf: [{ $ref: '#/components/schemas/MailReason' }, { enum: [refused, attempts, lost, unsendable] }] }
        deadBefore: { $ref: '#/components/schemas/Time' }
        dryRun: { type: boolean, description: Count matches without changing anything }
        limit: { type: integer, minimum: 1, description: Act on at most this many; oldest first }
    QueuedMails:
      type: object
      description: Either `all`, or a filter. `since` and `before` are times of enqueueing
      properties:
        all: { type: boolean }
        kind: { type: string }
        recipient: { type: string }
        reference: { type: string }
        since: { $ref: '#/components/schemas/Time' }
        before: { $ref: '#/components/schemas/Time' }
        dryRun: { type: boolean, description: Count matches without changing anything }
        upTo: { type: integer, description: From the dry run. Required to discard }
        matched: { type: integer, description: From the dry run. Required to discard }
    DiscardedQueue:
      type: object
      properties: { matched: { type: integer }, discarded: { type: integer }, upTo: { type: integer } }
    Discarded: { type: object, properties: { matched: { type: integer }, discarded: { type: integer } } }
    Availability:
      type: object
      properties:
        capacity: { type: integer }
        taken:
          type: array
          description: Each period includes the break after the booking.
          items:
            type: object
            properties:
              unit: { type: integer, description: Negative for a seat that is held for a booking at the class's old time }
              start: { $ref: '#/components/schemas/Time' }
              end: { $ref: '#/components/schemas/Time' }
    Requeued:
      type: object
      properties: { matched: { type: integer }, requeued: { type: integer }, skipped: { type: integer } }
    Stats:
      type: object
      required: [pending, due, sending, published, dead, oldestDueSeconds, paused, relay]
      properties:
        pending: { type: integer }
        due: { type: integer, description: 'Pending and ready to send' }
        sending: { type: integer }
        published: { type: integer, description: Waiting in Kafka }
        dead: { type: integer }
        oldestDueSeconds: { type: integer }
        paused: { type: boolean }
        pausedSince: { $ref: '#/components/schemas/Time' }
        relay:
          type: object
          properties:
            state:
              type: string
              enum: [UNKNOWN, REACHABLE, REJECTING, SENDER_REFUSED, PASSWORD_REFUSED, NOT_ENCRYPTED, UNREACHABLE,
                     THROTTLED, QUOTA_EXCEEDED, KAFKA_UNAVAILABLE, KEY_MISSING]
            since: { type: [string, 'null'], format: date-time }
            lastError: { type: [string, 'null'] }
        providers:
          type: array
          description: The primary provider, followed by the fallback if there is one. `relay` describes the one in use.
          items:
            type: object
            properties:
              name: { type: string, examples: [resend] }
              fallback: { type: boolean }
              state: { $ref: '#/components/schemas/Stats/properties/relay/properties/state' }
              active: { type: boolean, description: New emails go to this provider. }
              since: { $ref: '#/components/schemas/Time' }
              lastError: { type: string }
    Suppression:
      type: object
      required: [address]
      properties:
        address: { type: string }
        reply: { type: string, description: The reply from the mail server }
        mailId: { $ref: '#/components/schemas/Id' }
        suppressedAt: { $ref: '#/components/schemas/Time' }
    MemberChanges:
      type: object
      properties:
        name: { type: string }
        email: { type: string }
        phone: { type: string }
        locale: { $ref: '#/components/schemas/Locale' }
        emailConfirmed: { $ref: '#/components/schemas/EmailConfirmed' }
    Imported:
      type: object
      required: [created, updated, unchanged]
      properties:
        passes: { type: integer }
        charset: { type: string, description: The encoding that the file was read in, example: windows-1252 }
        skippedColumns:
          type: array
          description: Every column that has a heading or values and was not imported
          items:
            type: object
            required: [number, heading]
            properties:
              number: { type: integer, description: Counts from 1 }
              heading: { type: string }
        warnings: { type: array, description: 'The first 50, starting with passes that no booking would use', items: { type: string } }
        created: { type: integer }
        updated: { type: integer }
        unchanged: { type: integer }
    RoleAssignment:
      type: object
      required: [email, role]
      properties:
        email: { $ref: '#/components/schemas/Email' }
        name: { type: string }
        role: { type: string, enum: [member, front_desk, viewer, operator] }
    NewWaitlistEntry:
      type: object
      required: [resourceId, start, end]
      properties:
        resourceId: { $ref: '#/components/schemas/Id' }
        start: { $ref: '#/components/schemas/Time' }
        end: { $ref: '#/components/schemas/Time' }
        memberId: { $ref: '#/components/schemas/Id' }
        memberAsked: { $ref: '#/components/schemas/MemberAsked' }
        note: { type: string }
    WaitlistEntry:
      type: object
      required: [id, position, resourceId, memberId, start, end]
      properties:
        id: { $ref: '#/components/schemas/Id' }
        position: { type: integer }
        resourceId: { $ref: '#/components/schemas/Id' }
        memberId: { $ref: '#/components/schemas/Id' }
        start: { $ref: '#/components/schemas/Time' }
        end: { $ref: '#/components/schemas/Time' }
    NewSeries:
      type: object
      required: [resourceId, start, end, weeks]
      properties:
        resourceId: { $ref: '#/components/schemas/Id' }
        start: { $ref: '#/components/schemas/Time' }
        end: { $ref: '#/components/schemas/Time' }
        weeks: { type: integer }
        skipConflicts: { type: boolean }
        memberId: { $ref: '#/components/schemas/Id' }
        memberAsked: { $ref: '#/components/schemas/MemberAsked' }
        override: { type: boolean }
    SeriesConflict:
      type: object
      required: [date, start, end, code]
      properties:
        date: { type: string, format: date }
        start: { $ref: '#/components/schemas/Time' }
        end: { $ref: '#/components/schemas/Time' }
        code: { type: string }
    Series:
      type: object
      required: [id, bookings, skipped]
      properties:
        id: { $ref: '#/components/schemas/Id' }
        bookings: { type: array, items: { $ref: '#/components/schemas/Booking' } }
        skipped: { type: array, items: { $ref: '#/components/schemas/SeriesConflict' } }
    AttendanceMark:
      type: object
      properties:
        attendance: { type: [string, 'null'], enum: [PRESENT, NO_SHOW, null], description: Null clears it. }
    NewPass:
      type: object
      required: [visits]
      properties:
        visits: { type: integer }
        validFrom: { type: string, format: date }
        validUntil: { type: string, format: date }
        resourceIds: { type: array, items: { $ref: '#/components/schemas/Id' } }
    PassChange:
      type: object
      properties:
        visits: { type: integer }
        validFrom: { type: [string, 'null'], format: date }
        validUntil: { type: [string, 'null'], format: date }
        resourceIds: { type: [array, 'null'], items: { $ref: '#/components/schemas/Id' } }
    Pass:
      type: object
      required: [id, memberId, remaining, visits, resourceIds, revoked]
      properties:
        id: { $ref: '#/components/schemas/Id' }
        memberId: { $ref: '#/components/schemas/Id' }
        remaining: { type: integer }
        visits: { type: integer }
        validFrom: { type: string, format: date }
        validUntil: { type: string, format: date }
        resourceIds: { type: array, items: { $ref: '#/components/schemas/Id' } }
        revoked: { type: boolean }
    Lesson:
      type: object
      required: [resourceId, start, end, free, waiting, bookable]
      properties:
        resourceId: { $ref: '#/components/schemas/Id' }
        start: { $ref: '#/components/schemas/Time' }
        end: { $ref: '#/components/schemas/Time' }
        teacher: { type: string }
        room: { type: string }
        free: { type: integer }
        waiting: { type: integer }
        bookable: { type: boolean, description: "Whether the class takes bookings or, if `free` is 0, waitlist requests. For example, it is false while its teacher or room is in use" }
        cancelled: { type: boolean, description: Absent unless it is true }
    Substitute:
      type: object
      required: [start, end]
      properties:
        start: { $ref: '#/components/schemas/Time' }
        end: { $ref: '#/components/schemas/Time' }
        teacher: { type: string }
    ClassCancellation:
      type: object
      required: [start, end, reason]
      properties:
        start: { $ref: '#/components/schemas/Time' }
        end: { $ref: '#/components/schemas/Time' }
        reason: { type: string, maxLength: 500, description: Members see it }
    CancelledClass:
      type: object
      required: [cancelled]
      properties:
        cancelled: { type: integer, description: How many bookings this request cancelled }
    CallList:
      type: object
      required: [items, hasMore]
      properties:
        items: { type: array, items: { $ref: '#/components/schemas/MemberCall' } }
        hasMore: { type: boolean }
    MemberCall:
      type: object
      required: [member, emails, changes, entries]
      properties:
        member: { $ref: '#/components/schemas/Member' }
        relative: { $ref: '#/components/schemas/Member', description: The member at whose address this one was imported }
        emails:
          type: array
          description: Why no email has told the member. Empty if they have no address.
          items: { type: string, enum: [FAILED, QUEUED, NOT_WRITTEN] }
        changes: { type: array, items: { $ref: '#/components/schemas/UntoldChange' } }
        entries: { type: array, description: Send these back to mark the member as told, items: { type: string } }
    UntoldChange:
      type: object
      required: [topic, resourceId, start, end]
      properties:
        topic:
          type: string
          description: |
            `CALLED_OFF`: still booked at a time that is closed or off the timetable. `RESTORED`: it takes place after all.
            `PROMOTED`: got a seat from the waitlist. `TEACHER`: a substitute. `LENGTH`, `ZONE`, `PLACE`, `REGULAR_TEACHER`
            and `DETAILS`: the resource has the new value.
          enum: [CANCELLED, MOVED, CALLED_OFF, APPROVED, DECLINED, PROMOTED, WAITLIST_MOVED, WAITLIST_ENDED, TEACHER,
                 DETAILS, RESTORED, LENGTH, ZONE, PLACE, REGULAR_TEACHER]
        resourceId: { $ref: '#/components/schemas/Id' }
        bookingId: { $ref: '#/components/schemas/Id', description: Absent for a place on a waitlist }
        start: { $ref: '#/components/schemas/Time' }
        end: { $ref: '#/components/schemas/Time' }
        movedFrom: { $ref: '#/components/schemas/Time', description: The start that the member knows }
    Told:
      type: object
      required: [entries]
      properties:
        entries: { type: array, minItems: 1, items: { type: string } }
    Topics:
      type: object
      properties:
        topics: { type: array, items: { type: string, enum: [BOOKINGS, LATE_CANCELLATIONS, APPROVAL_REQUESTS] } }
    NewFeed:
      type: object
      properties:
        scope: { type: string, enum: [MEMBER, TEACHER, STUDIO] }
        teacher: { type: string }
    Feed:
      type: object
      required: [id]
      properties:
        id: { $ref: '#/components/schemas/Id' }
        scope: { type: string, enum: [MEMBER, TEACHER, STUDIO] }
        teacher: { type: string }
        url: { type: string }
    Figures:
      type: object
      properties:
        bookings: { type: integer }
        occupancy: { type: integer }
        noShows: { type: integer }
        lateCancellations: { type: integer }
    ResourceFigures:
      type: object
      required: [resourceId, name, figures]
      properties:
        resourceId: { $ref: '#/components/schemas/Id' }
        name: { type: string }
        figures: { $ref: '#/components/schemas/Figures' }
    DayFigures:
      type: object
      properties:
        date: { type: string, format: date }
        bookings: { type: integer }
        noShows: { type: integer }
    MonthlyReport:
      type: object
      required: [total, resources, days]
      properties:
        total: { $ref: '#/components/schemas/Figures' }
        resources: { type: array, items: { $ref: '#/components/schemas/ResourceFigures' } }
        days: { type: array, items: { $ref: '#/components/schemas/DayFigures' } }
    TokenRole: { type: string, enum: [viewer, front_desk, operator] }
    NewApiToken:
      type: object
      required: [name, role, password]
      properties:
        name: { type: string, maxLength: 100 }
        role: { $ref: '#/components/schemas/TokenRole' }
        password: { type: string, description: Your current password }
        expiresAt: { $ref: '#/components/schemas/Time' }
    ApiToken:
      type: object
      required: [id, name, role, createdBy, createdAt]
      properties:
        id: { $ref: '#/components/schemas/Id' }
        name: { type: string }
        role: { $ref: '#/components/schemas/TokenRole' }
        token: { type: string, description: Starts with `bp_` }
        createdBy: { type: string, description: The operator's email address }
        createdAt: { $ref: '#/components/schemas/Time' }
        expiresAt: { $ref: '#/components/schemas/Time' }
        lastUsedAt: { $ref: '#/components/schemas/Time', description: Updated at most once a minute }
    Event:
      type: object
      required: [id, type, timestamp, data]
      properties:
        id: { $ref: '#/components/schemas/Id' }
        type:
          type: string
          description: After `booking.created` or `booking.updated`, reread the booking. After `resource.updated`, list that
            resource's bookings, and after `studio.updated`, all bookings. Ignore types that you do not know.
        timestamp: { $ref: '#/components/schemas/Time' }
        data:
          type: object
          properties:
            bookingId: { $ref: '#/components/schemas/Id' }
            resourceId: { $ref: '#/components/schemas/Id' }
            status: { $ref: '#/components/schemas/BookingStatus' }
