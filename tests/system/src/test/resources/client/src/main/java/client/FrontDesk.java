package client;

import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.BookingsApi;
import org.openapitools.client.api.MeApi;
import org.openapitools.client.api.MembersApi;
import org.openapitools.client.api.RunningAStudioApi;
import org.openapitools.client.api.StudioApi;
import org.openapitools.client.model.Booking;
import org.openapitools.client.model.BookingForm;
import org.openapitools.client.model.ClassCancellation;
import org.openapitools.client.model.Credentials;
import org.openapitools.client.model.MemberCall;
import org.openapitools.client.model.Profile;
import org.openapitools.client.model.Resource;
import org.openapitools.client.model.ResourceChange;
import org.openapitools.client.model.ResourceForm;
import org.openapitools.client.model.SignUp;
import org.openapitools.client.model.Slot;
import org.openapitools.client.model.StudioChange;
import org.openapitools.client.model.Told;

/** Takes the service's URL and an operator's address and password, and prints the result of each step. */
public final class FrontDesk {
    public static void main(String[] arguments) throws ApiException {
        ApiClient client = new ApiClient();
        client.updateBaseUri(arguments[0]);
        String token = new MembersApi(client)
                .signIn(new Credentials().email(arguments[1]).password(arguments[2]))
                .getToken();
        client.setRequestInterceptor(request -> request.header("Authorization", "Bearer " + token));
        StudioApi studio = new StudioApi(client);
        BookingsApi bookings = new BookingsApi(client);
        RunningAStudioApi desk = new RunningAStudioApi(client);

        Resource room = studio.createResource(null, new ResourceForm().name("Room"));
        System.out.println("a resource with only a name is open: " + !slots(studio, room.getId()).isEmpty());

        Map<String, String> hours = Map.of("mon", "18:00-18:50", "wed", "18:00-18:50");
        UUID group = studio.createResource(null, new ResourceForm().name("Yoga").hours(hours).lengths(List.of(50)))
                .getId();
        Resource changed = studio.updateResource(group.toString(), new ResourceChange().capacity(8));
        System.out.println("a patch keeps " + new TreeMap<>(changed.getHours()).keySet() + " " + changed.getLengths());
        System.out.println("a patch keeps " + studio.updateStudio(new StudioChange().phone("1")).getNames().getEn());

        List<Slot> slots = slots(studio, group);
        UUID child = new MembersApi(client).signUp(null, new SignUp().name("Child").phone("010-0000-0001")).getId();
        Slot first = slots.get(0);
        Booking booking = bookings.createBooking(
                null, new BookingForm().resourceId(group).memberId(child).start(first.getStart()).end(first.getEnd()));
        System.out.println("booked: " + booking.getStatus());

        Slot second = slots.get(1);
        Booking moved = bookings.rescheduleBooking(booking.getId(), null, second);
        System.out.println("rescheduled to the listed slot: " + moved.getStart().isEqual(second.getStart()));

        ClassCancellation cancellation =
                new ClassCancellation().start(second.getStart()).end(second.getEnd()).reason("The teacher is ill");
        System.out.println("cancelled: " + desk.cancelClass(group, cancellation).getCancelled());
        System.out.println("still bookable: "
                + slots(studio, group).stream().anyMatch(slot -> slot.getStart().isEqual(second.getStart())));

        for (MemberCall call : desk.listCalls(null, null).getItems()) {
            System.out.println("call " + call.getMember().getPhone() + ": " + call.getChanges().getLast().getTopic());
            desk.markAsTold(call.getMember().getId(), new Told().entries(call.getEntries()));
        }
        System.out.println("left to call: " + desk.listCalls(null, null).getItems().size());
        System.out.println("own phone: " + new MeApi(client).updateMe(new Profile().phone("010-0000-0002")).getPhone());
    }

    private static List<Slot> slots(StudioApi studio, UUID resource) throws ApiException {
        String from = OffsetDateTime.now().plusDays(2).toLocalDate().toString();
        return studio.listSlots(resource.toString(), from, null, null, null).getItems();
    }
}
