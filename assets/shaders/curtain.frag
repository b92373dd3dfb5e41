// Slanted stripes that fade upwards.
in vec2 place;
in vec3 colour;
out vec4 pixel;

// Width of a stripe in metres, opacity below and above.
const float STRIPE = 0.25;
const float BELOW = 0.5;
const float ABOVE = 0.06;

void main() {
    float phase = fract(place.x / (2.0 * STRIPE)) * 2.0;
    float soft = fwidth(place.x) / STRIPE;
    float stripe = smoothstep(0.0, soft, phase) * (1.0 - smoothstep(1.0 - soft, 1.0, phase));
    pixel = vec4(colour, mix(BELOW, ABOVE, place.y) * mix(0.42, 1.0, stripe));
}
