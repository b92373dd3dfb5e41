layout(location = 0) in vec3 at;

void main() {
    gl_Position = eye.light_from_world * vec4(at, 1.0);
}
