in vec2 place;
in vec3 colour;
out vec4 pixel;

void main() {
    float fall = clamp(1.0 - length(place), 0.0, 1.0);
    pixel = vec4(colour * fall * fall * fall, 0.0);
}
