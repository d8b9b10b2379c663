package dev.bookpost.tests.spring.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.UUID;

@Entity
class Customer {
    @Id
    UUID id = UUID.randomUUID();

    String name = "saved";
}
